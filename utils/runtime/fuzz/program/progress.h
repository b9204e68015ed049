/* SPDX-License-Identifier: Apache-2.0 */
/* What the fuzzer learns from the executions. An execution may run in another process or end the
 * fuzzer's own, so all of this is in shared memory. */
#ifndef TRANSVER_FUZZ_PROGRESS_H
#define TRANSVER_FUZZ_PROGRESS_H

#include "../core/comparisons.h"
#include "input.h"
#include <time.h>

enum { MAX_SITE = 48 };

/* Lasts for one run of the executable. */
extern struct shared {
  struct tv_comparison_log comparisons;
  int has_read; /* the last execution has read standard input or a file */
  /* Some execution has read anything, opened a file, or called scanf(). */
  int reads, uses_files, asks_questions;
  /* Some execution has requested more environment variables, or nondeterministic values. */
  int wants_variables, wants_choices;
  unsigned answers_left; /* that this execution may append (dialogue.h) */
  int is_running; /* an execution in libFuzzer's process has no result yet */
  int is_endless; /* the violation found is non-termination */
  time_t begun;
  long long hang_check_time; /* in microseconds */
  uint64_t runs;
  long timeouts;
  char site[MAX_SITE]; /* of the violation found (findings.h) */
  size_t size;
  unsigned char data[MAX_PACKED]; /* the current input */
} *tv_shared RESERVED(shared);

/* Is kept in the file that TRANSVER_PROGRESS names, if any. The driver shows the counts, and a
 * later run of the same executable continues them. */
extern struct progress {
  /* FuzzingProgress::read() depends on these three. */
  unsigned long long executions, edges, last_increase;
  unsigned long long counters, timeouts;
  unsigned long long usual_comparisons; /* a moving average over the complete executions */
  unsigned char covered[]; /* 0xff for each counter that was ever nonzero */
} *tv_progress RESERVED(progress);

/* Maps both, and returns whether it succeeded. Until then, tv_shared is private. */
int tv_open_progress(void) RESERVED(open_progress);

/* These pass the coverage of an execution in a new process to the fuzzer. */
void tv_send_coverage(void) RESERVED(send_coverage);
void tv_receive_coverage(void) RESERVED(receive_coverage);

/* Adds the coverage of the last execution. Returns whether it has a new edge. */
int tv_add_coverage(void) RESERVED(add_coverage);

/* Returns the number of comparisons after which to abandon the next execution. Interactive programs
 * often spin at the end of their input, and waiting for the timer would allow only 25 executions
 * per second. Some executions stay unlimited, for bugs that take many iterations. */
uint64_t tv_next_comparison_limit(void) RESERVED(next_comparison_limit);

#endif
