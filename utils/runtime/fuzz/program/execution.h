/* SPDX-License-Identifier: Apache-2.0 */
/* Runs main() once, on the input in tv_shared, and ends it however it behaves.
 *
 * exit(), abort(), a signal or a false assumption ends an execution without a finding, unless the
 * property forbids that crash (findings.h). So does a limit on its time or on its comparisons,
 * which misses the bugs of long executions. A slow execution is first passed to the hang detector.
 */
#ifndef TRANSVER_FUZZ_EXECUTION_H
#define TRANSVER_FUZZ_EXECUTION_H

#include "../../common/linkage.h"
#include <setjmp.h>

/* The exit statuses of a process that has a finding, and of one whose execution must be repeated in
 * a new process. */
enum { FOUND_STATUS = 77, RETRY_STATUS = 78 };

extern struct execution {
  volatile int is_running; /* the program, not the fuzzer */
  int is_persistent; /* It runs in libFuzzer's process, and ends with a jump to `end`. */
  sigjmp_buf end;
  char *stack_begin;
  long long hang_check_start; /* in microseconds; 0 if the hang detector is not examining it */
  volatile int has_allocated; /* from a sanitizer's heap */
  volatile int is_overdue; /* It ends after its next allocation. */
} tv_execution RESERVED(execution);

_Noreturn void tv_start_execution(void) RESERVED(start_execution);
/* STATUS is that of the process, unless the execution is persistent. */
_Noreturn void tv_finish_execution(int status) RESERVED(finish_execution);
_Noreturn void tv_abandon_execution(void) RESERVED(abandon_execution);
/* Prepares for another persistent execution. */
void tv_reset_execution(void) RESERVED(reset_execution);

/* Ends the process in a few seconds. A program that corrupts memory can make the fuzzer hang. */
void tv_start_watchdog(void) RESERVED(start_watchdog);

#endif
