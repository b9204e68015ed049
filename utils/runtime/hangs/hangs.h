/* SPDX-License-Identifier: Apache-2.0 */
/* The interfaces of the hang detector's runtime (hangs/): to instrumented code, to the
 * analyzer (utils/hangs), and to its client, which is a monitor, a fuzzer or a replay. */
#ifndef TRANSVER_RUNTIME_HANGS_H
#define TRANSVER_RUNTIME_HANGS_H

#include <stdint.h>

/*--- Instrumented code ---*/

/* Each activation of a loop has a 32-bit counter. An iteration subtracts HangCounterStep, and calls
 * __transver_tick on a borrow. The bits below the step start as zero and belong to the runtime. */
enum { HangCounterStep = 1 << 14 };

/* Follows the call of __transver_tick, after a jump of two bytes. */
struct __attribute__((packed)) HangLoop {
  /* Addresses, relative to these members. The location is "FILE:LINE:COLUMN", followed by
   * "\nLINE:COLUMN-LASTLINE" for each inner loop that may have been merged, the innermost last. */
  int32_t Head, Location;
  uint32_t First,
      Last; /* the numbers of this loop and of the last one within it; 0 for a tail call */
  uint8_t IsBounded; /* the compiler has computed a bound on its iterations */
  uint8_t HasExit; /* in the source, other than by a failed check, an exception or exit() */
  uint8_t MaySleep; /* an iteration may take long without using the processor */
  uint8_t IsRecursion; /* it is made of tail calls, unless it stays in one of the inner loops */
};

/*--- The analyzer. The layouts are the same for 32 and 64 bits. ---*/

enum { HangMaxFrames = 256, HangMaxWatched = 40, HangWatchedBytes = 640 };

enum HangQuestion {
  HangAtLoop, /* the thread is at the head of a long-running loop */
  HangAtOverflow, /* it has exhausted its stack */
  HangAtSample /* a timer has interrupted it */
};

struct HangRequest {
  uint8_t ExtendedState[4096]; /* as XSAVE writes it */
  uint64_t Registers[16]; /* in the order of their encodings */
  uint64_t PC, Flags, ThreadPointer;
  uint64_t Loop, SavedRegisters; /* addresses, for HangAtLoop */
  uint64_t Budget; /* the number of instructions to emulate */
  uint64_t MaxPeriod; /* the iterations after which the watched memory has returned, or 0 */
  uint64_t Handlers[65]; /* by signal number */
  uint64_t Frames[HangMaxFrames]; /* return addresses, innermost first, up to a zero */
  uint64_t Expected; /* the set of signals that are pending, or that a timer or a limit will send */
  uint32_t Question, WordSize;
  uint64_t IsTest; /* see HangSettings */
  uint32_t MayWarn; /* describe a loop in which no progress is seen */
  uint32_t DescribesProgress; /* describe any loop */
  /* Descriptors of the analyzer. Memory is /proc/PID/mem, or negative if the program may not open
   * that. Maps is /proc/PID/maps. */
  int32_t Memory, Maps, Output, Unused;
  uint64_t QueryData; /* the address at which the thread finds the data of a query */
  char Executable[4096];
};

/* The analyzer reads the request from its input. It may then ask the examined thread to make system
 * calls that change nothing. Size bytes of data follow each query. It comes back with the result in
 * Number, and with the data. HangReplies ends the queries, and precedes the reply. */
enum { HangReplies = -1, HangReadsMemory = -2, HangMaxQueryData = 16384 };
struct HangQuery {
  int64_t Number;
  uint64_t Size, Arguments[5];
};

enum HangVerdict {
  HangUndecided, /* the budget did not suffice, or the code is not supported */
  HangProgress, /* something moves towards an exit */
  HangWaiting, /* the loop depends on something outside of the thread */
  HangNoProgress, /* observed, but not established */
  HangInfinite,
  HangDeepRecursion, /* the stack is exhausted, but the recursion may be finite */
  HangUnavailable /* the analyzer could not run */
};

struct HangReply {
  uint32_t Verdict, WatchedCount;
  /* If this memory returns to earlier contents, a much larger budget is worthwhile. */
  struct HangWatched {
    uint64_t Address, Size;
  } Watched[HangMaxWatched];
  uint64_t PC; /* the loop's head, or the return address of the recursive call */
  uint64_t SP, Age; /* of a loop: its stack pointer, and its age in microseconds; otherwise 0 */
  char Location[512], Message[512], Details[24576];
};

/*--- The client ---*/

#ifndef __cplusplus

extern struct HangSettings {
  volatile int is_paused;
  /* The program is a test of `transver check`. Its loops are examined early, wrapped functions
   * and other processes belong to the harness, and a device may change a volatile object. */
  int is_test;
  int describes_progress; /* all replies go to the client, not only errors and warnings */
  const char *analyzer; /* overrides the path that the compiler has recorded */
} __transver_hang_settings;

/* Defined by the client. It need not return. */
__attribute__((visibility("hidden"))) void __transver_on_hang(const struct HangReply *reply);

/* Examines the thread that a signal has interrupted. CONTEXT is its ucontext_t. */
void __transver_examine_signal(enum HangQuestion question, void *context);

/* Examines stack overflows from now on, unless the program handles SIGSEGV itself. */
void __transver_catch_recursion(void);

#endif

#endif
