/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a sequence of calls from the library's initial state (core/reset.h), and detects its faults.
 *
 * A fault, a time limit or exit() abandons the execution with a jump, instead of ending the
 * process. For that, the driver links with --wrap for each function in wrapped.def. Recovery is
 * best effort: the driver trusts only the reproducer. */
#ifndef TRANSVER_FUZZ_LIBRARY_EXECUTION_H
#define TRANSVER_FUZZ_LIBRARY_EXECUTION_H

#include "../core/comparisons.h"
#include "../core/faults.h"
#include "../harness/harness-input.h"

/* Time is measured in ticks of a timer. An entry point processes a whole file, and gets more. */
enum { SHORT_LIMIT = 1, NORMAL_LIMIT = 8, LONG_LIMIT = 150, ENTRY_FACTOR = 5 };
extern volatile unsigned ticks RESERVED(ticks);
/* Is added to each limit, since an interpreter may need more than that just to start. */
extern unsigned extra_ticks RESERVED(extra_ticks);

struct fault {
  enum FaultKind kind;
  uint64_t site;
  const struct tv_step *step;
  /* Tells apart the red zones of global variables, which a reproducer arranges differently. */
  unsigned region;
  int is_in_change;
  /* That of its execution. A change may lead to the place of an old fault in a new way. */
  int proximity;
};

/* What the latest execution has done. */
enum { MAX_FAULTS = 16 };
extern struct outcome {
  struct fault faults[MAX_FAULTS];
  unsigned count, ticks;
  const struct tv_step *last_step;
  int is_abandoned, is_slow, is_huge, has_exited, leaks_stream;
  int has_failed_allocation; /* In the last call of the sequence. */
  uint64_t returned; /* A bit for each call of the sequence that has been made, and has returned. */
  uintptr_t invalid_call; /* An address in the call through an invalid pointer, or 0. */
  uint64_t stuck_at; /* A hash of the hang detector's verdict and its loop, or 0. */
} outcome RESERVED(outcome);
extern struct tv_comparison_log comparisons RESERVED(comparisons);
int has_fault(uint64_t site) RESERVED(has_fault);

/* The number of the automata's choice that is answered with yes. */
extern unsigned chosen RESERVED(chosen);

struct execution_options {
  unsigned limit; /* In ticks. */
  FILE *trace; /* Receives the values that are drawn (driver/fuzzing/Candidate.h). */
  const unsigned *suspended_until; /* For each step, the tick before which it is skipped. */
  int detects_hangs;
};

/* Must be called after libFuzzer has installed its handlers. */
void prepare_executions(void) RESERVED(prepare_executions);
void execute(const struct tv_sequence *sequence, struct execution_options options)
    RESERVED(execute);

#endif
