/* SPDX-License-Identifier: Apache-2.0 */
/* The fuzzing harness. The program's main() is renamed to transver_fuzzed_main, and its
 * nondeterministic values are decoded from the fuzzer's bytes.
 *
 * Every execution starts from the initial memory. Executions run in libFuzzer's process
 * (core/reset.h) or, if its state cannot be reset, in a new process each. exit(), abort(), a crash
 * or a false assumption ends an execution without a finding. reach_error() writes the values to the
 * file that TRANSVER_FOUND names, one `TYPE VALUE` per line, and then `fault KIND`.
 *
 * The first byte of a value either selects a special value (a small number, a limit, or one of the
 * program's TRANSVER_CONSTANTS) or announces raw bytes. A Boolean is true for one byte value in
 * eight, because the choices of the instrumentation should be true only once in an execution.
 *
 * Configuration macros:
 *
 *   TRANSVER_WORDS    The program also reads arguments, environment variables, standard
 *                     input or files (fuzz-input.h).
 *   TRANSVER_NO_ARGUMENTS  It does not read its arguments.
 *   TRANSVER_FAULTS   An invalid access is a candidate violation.
 *   TRANSVER_STACK    So is a stack overflow.
 *   TRANSVER_ENDS     An infinite loop or recursion is a candidate violation (hangs.h). With a
 *                     sanitizer, the first input that times out is instead written to the file
 *                     that TRANSVER_SLOW names, if any.
 *   TRANSVER_AFL      The bytes come from standard input, and AFL++ does the forking.
 *   TRANSVER_SIGNALS  The program may replace signal handlers.
 *   TRANSVER_TASK     The program itself calls __VERIFIER_nondet_*().
 *   TRANSVER_FORKS    The program's state cannot be reset.
 *   TRANSVER_NO_OOM   An execution in which a large allocation fails does not count.
 *   TRANSVER_UBSAN    A report of that sanitizer is a candidate violation.
 *   TRANSVER_ASAN,    The program is built with that sanitizer, whose reports count as
 *   TRANSVER_MSAN     crashes. */
#define _GNU_SOURCE
#if defined TRANSVER_ASAN || defined TRANSVER_MSAN
#define HAS_SANITIZER
#ifdef TRANSVER_ENDS
#undef TRANSVER_ENDS /* a build without a sanitizer examines the input */
#define REPORTS_TIMEOUT
#endif
#endif
#ifdef TRANSVER_MSAN
/* What the harness writes is initialized, and what it reads from libFuzzer is not checked. */
#pragma clang attribute push(__attribute__((no_sanitize("memory"))), apply_to = function)
#endif

static volatile int is_executing; /* the program is running, not the fuzzer */
#define CHECKS_PRINTED is_executing

#include "../../common/single-process.h"
#include "../../common/no-reuse.h"
#include "../../common/printf-msan.h"
#include "../core/comparisons.h"
#include "../core/faults.h"
#include "../core/reset.h"
#include <fcntl.h>
#include <limits.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

extern int transver_fuzzed_main(int argc, char **argv, char **envp);
extern char **environ;

/* Weak, because the program may define these functions itself. */
#define API __attribute__((weak))

/* Each nonzero value consumes a byte, and a fuzzer input has at most MAX_INPUTS bytes. Values
 * beyond that are therefore zero, which is also what a replay uses after the end of its file. */
enum { MAX_INPUTS = 65536, MILLISECONDS = 40, FOUND_STATUS = 77, RETRY_STATUS = 78, MAX_SITE = 48 };

/* The kind of candidate violation. It stays the same if the program itself calls reach_error(). */
static enum FaultKind candidate_kind = AutomatonFault;

static const unsigned char *bytes;
static size_t byte_count, at;

static struct given {
  const char *type;
  unsigned long long value;
} given[MAX_INPUTS];
static unsigned given_count;

#ifndef TRANSVER_CONSTANTS
#define TRANSVER_CONSTANTS
#endif
/* The special values that an input byte can select. The program's constants and 0 come first. */
static const long long special[] = {TRANSVER_CONSTANTS 0,
                                    1,
                                    -1,
                                    2,
                                    3,
                                    4,
                                    5,
                                    7,
                                    8,
                                    10,
                                    16,
                                    100,
                                    127,
                                    128,
                                    -128,
                                    255,
                                    256,
                                    32767,
                                    32768,
                                    -32768,
                                    65535,
                                    65536,
                                    2147483647,
                                    2147483646,
                                    -2147483648,
                                    4294967295,
                                    9223372036854775807,
                                    -9223372036854775807 - 1};
enum {
  /* With TRANSVER_TASK, these bytes select 0, 1, 2 and so on. */
  FIRST_SMALL = 160,
  SMALL_COUNT = 32,
  SPECIAL_COUNT = sizeof special / sizeof *special,
  CONSTANT_COUNT = sizeof(long long[]){TRANSVER_CONSTANTS 0} / sizeof *special
};

static long long current_milliseconds(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000LL + time.tv_nsec / 1000000;
}

static long checked_position; /* in standard input, when tv_comparison_limit was last raised */
#ifndef TRANSVER_AFL
/* Shared by the fuzzer and the executions. */
static struct {
#ifdef TRANSVER_WORDS
  struct tv_comparison_log comparisons;
  int has_read; /* the last execution has read standard input or a file */
  /* Some execution has read anything, opened a file, or called scanf(). */
  int reads, uses_files, asks_questions;
  unsigned answers_left; /* that this execution may append (fuzz-dialogue.h) */
#endif
  /* These are set when an execution requests environment variables or nondeterministic values. */
  int wants_variables, wants_choices;
  int is_running; /* an execution in libFuzzer's process has no result yet */
  int is_endless; /* the violation found is non-termination */
  time_t begun;
  long long hang_check_time; /* in milliseconds */
  long runs, timeouts;
  char site[MAX_SITE]; /* of the violation found (fuzz-sites.h) */
  size_t size;
  unsigned char data[65536], counters[];
} *shared;
#endif

#if defined TRANSVER_TASK && !defined TRANSVER_AFL
#include "mutate-values.h"
#endif

#ifdef TRANSVER_WORDS
#include "fuzz-input.h"
static void wants_variables(void) {
#ifndef TRANSVER_AFL
  if (shared)
    shared->wants_variables = 1;
#endif
}
#ifndef TRANSVER_AFL
#include "mutate.h"
#endif
#endif

#include "fuzz-values.h"

/*===-- Ending an execution ------------------------------------------------===*/

#ifndef TRANSVER_AFL
extern unsigned char __start___sancov_cntrs[] __attribute__((weak, visibility("hidden")));
extern unsigned char __stop___sancov_cntrs[] __attribute__((weak, visibility("hidden")));
static size_t counter_count(void) {
  return (size_t)(__stop___sancov_cntrs - __start___sancov_cntrs);
}

#include "fuzz-progress.h"
#ifdef HAS_SANITIZER
#include "sanitizer-heap.h"
#else
#include "fuzzer-heap.h"
#endif
static sigjmp_buf after_run;
static int is_persistent;
#endif

static long run_milliseconds(void) {
#if defined TRANSVER_TASK && !defined TRANSVER_AFL
  /* If executions time out before their first input, they are all the same. Let one run longer. */
  if (!shared->wants_choices && shared->timeouts == 1)
    return 100 * MILLISECONDS;
#endif
#ifdef HAS_SANITIZER
  /* A sanitizer needs more time, unless that is wasted on executions that never end. */
  if (progress->timeouts < 2 || (shared->is_running && !is_persistent))
    return 5 * MILLISECONDS;
#endif
  return MILLISECONDS;
}
static void set_timer(int which, long milliseconds) {
  const struct itimerval limit = {{0, 0}, {milliseconds / 1000, milliseconds % 1000 * 1000}};
  setitimer(which, &limit, 0);
}
/* A program that corrupts memory can make the harness or the fuzzer hang. */
static void start_watchdog(void) {
  enum { WATCHDOG_MILLISECONDS = 5000 };
  set_timer(ITIMER_PROF, 0);
  set_timer(ITIMER_REAL, WATCHDOG_MILLISECONDS);
}

/* Slow executions are passed to the hang detector. They get a fifth of the time, unless a finding
 * is being repeated. */
#ifdef TRANSVER_ENDS
#include "../../hangs/hangs.h"
static long long hang_check_start; /* in milliseconds; 0 if this execution is not checked */
static int start_hang_check(void) {
  enum { CHECK_MILLISECONDS = 200 };
  if (hang_check_start || (is_persistent && shared->hang_check_time >
                                                CHECK_MILLISECONDS * (5 + time(0) - shared->begun)))
    return 0;
  set_timer(ITIMER_PROF, CHECK_MILLISECONDS);
  set_timer(ITIMER_REAL, 50 * CHECK_MILLISECONDS);
  hang_check_start = current_milliseconds();
  tv_comparison_limit = -1ull;
  are_released = 1;
  __transver_hang_settings.is_paused = 0;
  return 1;
}
__attribute__((constructor(101))) static void end_hang_check(void) {
  if (hang_check_start)
    shared->hang_check_time += current_milliseconds() - hang_check_start;
  hang_check_start = are_released = 0;
  __transver_hang_settings.is_paused = __transver_hang_settings.is_test = 1;
}
#endif

static void end_run(int status) {
#ifndef TRANSVER_AFL
  if (is_executing) {
    /* Before the jump, during which a sanitizer allocates memory and takes locks. */
    start_watchdog();
    is_executing = 0;
#ifdef TRANSVER_WORDS
    shared->has_read = requested.files || lseek(0, 0, SEEK_CUR) > 0;
    shared->reads |= shared->has_read;
    shared->uses_files |= has_files;
#endif
    if (is_persistent)
      siglongjmp(after_run, 1);
  }
  if (shared)
    memcpy(shared->counters, __start___sancov_cntrs, counter_count());
#endif
  _exit(status);
}
static sigjmp_buf before_crash;
static char *stack_begin;
static volatile int is_stack_exhausted;
static void __transver_end_by_signal(int signal, siginfo_t *info, void *context) {
  (void)context, (void)info;
  if (!is_executing)
    _exit(RETRY_STATUS);
#ifdef TRANSVER_ENDS
  if (signal == SIGPROF && start_hang_check())
    return;
#endif
#ifdef HAS_SANITIZER
  /* A jump out of the allocator could leave it locked. */
  if (signal == SIGPROF && block_count && !is_overdue) {
    shared->timeouts++;
    is_overdue = 1;
    set_timer(ITIMER_PROF, 4);
    return;
  }
  shared->timeouts += !is_overdue && (signal == SIGPROF || signal == SIGALRM);
#elif defined TRANSVER_WORDS && !defined TRANSVER_TASK && !defined TRANSVER_AFL
  shared->timeouts += signal == SIGPROF;
#endif
  /* Ignore signals sent by kill(). */
  if ((signal == SIGSEGV || signal == SIGBUS) && info->si_code > 0) {
    const char *at = info->si_addr;
    is_stack_exhausted = at <= stack_begin && stack_begin - at <= 64 << 20;
#ifdef TRANSVER_ENDS
    if (is_stack_exhausted && (hang_check_start || start_hang_check()))
      __transver_examine_signal(HangAtOverflow, context);
#endif
#ifdef TRANSVER_FAULTS
    if (!is_stack_exhausted)
      siglongjmp(before_crash, 1);
#endif
#ifdef TRANSVER_STACK
    if (is_stack_exhausted)
      siglongjmp(before_crash, 1);
#endif
  }
  end_run(0);
}
static void end_by_exit(void) { end_run(0); }
static void give_up(void) { end_run(0); }

#include "fuzz-sites.h"

static void write_found(void) {
  const char *name = getenv("TRANSVER_FOUND");
  FILE *file = name ? fopen(name, "w") : 0;
  if (!file)
    return;
  while (given_count && !given[given_count - 1].value)
    given_count--; /* drop trailing zeros, which a replay supplies anyway */
  for (unsigned i = 0; i < given_count; i++) {
    if (strcmp(given[i].type, "double") == 0) {
      double value;
      memcpy(&value, &given[i].value, sizeof value);
      fprintf(file, "double %a\n", value);
    } else {
      int is_unsigned = strncmp(given[i].type, "unsigned", 8) == 0;
      fprintf(file, is_unsigned ? "%s %llu\n" : "%s %lld\n", given[i].type, given[i].value);
    }
  }
  if (known_sites)
    fprintf(file, "site %s\n", site);
  fprintf(file, "fault %s\n", FaultNames[candidate_kind]);
  fclose(file);
}

/* Ends the execution, with a finding unless `site` is known. */
static void fail(void) {
  if (!is_new_site())
    end_run(0);
#ifndef TRANSVER_AFL
  if (is_persistent)
    _exit(RETRY_STATUS);
#endif
  start_watchdog();
  write_found();
#ifdef TRANSVER_WORDS
  write_given();
#endif
#ifdef TRANSVER_AFL
  signal(SIGTRAP, SIG_DFL);
  raise(SIGTRAP);
#endif
  end_run(FOUND_STATUS);
}
static void fail_as(enum FaultKind kind) {
  candidate_kind = kind;
  set_named_site(FaultNames[kind]);
  fail();
}
#ifdef TRANSVER_ENDS
void __transver_on_hang(const struct HangReply *reply) {
  if ((shared->is_endless = reply->Verdict == HangInfinite))
    fail_as(HangFault);
}
#endif
void reach_error(void) {
  set_call_site(__builtin_frame_address(0));
  fail();
}
#ifdef TRANSVER_ASAN
/* These replace the reports of invalid accesses (-Wl,--wrap), which the process would not survive.
 */
#define ON_ACCESS(access)                      \
  void __wrap___asan_report_##access(void) {   \
    candidate_kind = MemoryFault;              \
    set_call_site(__builtin_frame_address(0)); \
    fail();                                    \
  }
#include "../core/faults.def"
#endif
#ifdef HAS_SANITIZER
/* Ends the execution at the first line of a report, because the rest is slow. Overlapping arguments
 * violate no property. */
void __sanitizer_on_print(const char *text) {
#ifdef TRANSVER_MSAN
  void __msan_unpoison_string(const volatile char *text);
  __msan_unpoison_string(text);
#endif
  if (is_executing && candidate_kind == AutomatonFault && strstr(text, "Sanitizer: ") &&
      !strstr(text, "param-overlap")) {
    candidate_kind = MemoryFault;
    set_named_site(strstr(text, "Sanitizer: ") + strlen("Sanitizer: "));
    if (!is_persistent || is_new_site())
      fail();
    tv_comparison_limit = 0; /* ends the execution once the sanitizer has released its locks */
  }
}
#endif
#ifdef TRANSVER_UBSAN
void __ubsan_get_current_report_data(const char **kind, const char **message, const char **file,
                                     unsigned *line, unsigned *column, char **address);
void __ubsan_on_report(void) {
  const char *unused;
  char *address;
  unsigned line, column;
  if (!is_executing || candidate_kind != AutomatonFault)
    return;
  __ubsan_get_current_report_data(&unused, &unused, &unused, &line, &column, &address);
  snprintf(site, sizeof site, "line%u", line);
  /* The sanitizer holds its locks, so the execution continues after a known report. */
  if (is_new_site()) {
    candidate_kind = ArithmeticFault;
    fail();
  }
}
#endif
API void __VERIFIER_assume(int holds) {
  if (!holds)
    end_run(0);
}

static void handle_signals(void) {
#ifndef TRANSVER_SIGNALS
  static int are_handled;
  if (are_handled)
    return;
  are_handled = 1;
#endif
  /* The handler needs its own stack in case of a stack overflow. AddressSanitizer requires it to be
   * aligned. */
  static char stack[1 << 16] __attribute__((aligned(16)));
  sigaltstack(&(stack_t){.ss_sp = stack, .ss_size = sizeof stack}, 0);
  struct sigaction by = {.sa_sigaction = __transver_end_by_signal,
                         .sa_flags = SA_ONSTACK | SA_SIGINFO | SA_NODEFER};
  /* Only the common fatal signals, because this may run for every execution. */
  static const int ends[] = {SIGHUP,  SIGINT,  SIGQUIT, SIGILL,    SIGABRT,
                             SIGBUS,  SIGFPE,  SIGUSR1, SIGSEGV,   SIGUSR2,
                             SIGPIPE, SIGALRM, SIGTERM, SIGVTALRM, SIGPROF};
  for (unsigned i = 0; i < sizeof ends / sizeof *ends; i++)
    sigaction(ends[i], &by, 0);
}

static void run_once(const unsigned char *data, size_t size) {
  /* Separates the fuzzer's stack frames from buffers that the program overruns. */
  volatile char gap[1 << 13];
  int count = gap[0] = 1;
  is_executing = 1;
#ifdef TRANSVER_WORDS
  (void)data, (void)size;
  char **words = take(&count);
  bytes = (const unsigned char *)now.choices.text;
  byte_count = now.choices.size;
#else
  static char name[] = "program";
  static char *words[] = {name, 0};
  bytes = data;
  byte_count = size;
#endif
  handle_signals();
  set_timer(ITIMER_PROF, run_milliseconds());
  set_timer(ITIMER_REAL, 10 * run_milliseconds());
  atexit(end_by_exit);
  stack_begin = __builtin_frame_address(0);
#ifdef TRANSVER_ENDS
  if (shared->is_endless)
    start_hang_check();
#endif
  if (sigsetjmp(before_crash, 1))
    fail_as(is_stack_exhausted ? StackFault : MemoryFault);
  exit(transver_fuzzed_main(count, words, environ));
}

/*===-- Inputs -------------------------------------------------------------===*/

API _Bool __VERIFIER_nondet_bool(void) {
#ifdef TRANSVER_ENDS
  if (hang_check_start && at == byte_count)
    return 0;
#endif
  return note("_Bool", (next_byte() & 7) == 1) != 0;
}

/*===-- Fuzzer entry points ------------------------------------------------===*/

#ifdef TRANSVER_AFL
int main(void) {
  static unsigned char input[65536];
  size_t all = 0;
  ssize_t size;
#ifdef __AFL_INIT
  __AFL_INIT();
#endif
  while (all < sizeof input && (size = read(0, input + all, sizeof input - all)) > 0)
    all += (size_t)size;
#ifdef TRANSVER_WORDS
  unpack(&now, input, all);
#endif
  run_once(input, all);
}
#else
#include "fuzz-processes.h"
#ifdef TRANSVER_WORDS
#include "fuzz-dialogue.h"
#endif
#endif

#ifdef TRANSVER_MSAN
#pragma clang attribute pop
#endif
