/* SPDX-License-Identifier: Apache-2.0 */
/* The entry points for libFuzzer, and the processes in which executions run.
 *
 * The initial process never runs the program. Its child runs libFuzzer and the executions, each
 * from the same state (core/reset.h). If an execution ends that child, as a finding does, the
 * parent repeats it in a new process. Unless this confirms a finding, libFuzzer restarts from its
 * corpus. After a few restarts, or if the state cannot be reset, the parent forks every execution;
 * libFuzzer's process is too large to fork quickly. */
#ifndef TRANSVER_FUZZ_PROCESSES_H
#define TRANSVER_FUZZ_PROCESSES_H

#include <stddef.h>
#include <stdint.h>

/* Runs the program on DATA. Returns whether it was abandoned after LIMIT comparisons. */
int tv_execute_input(const unsigned char *data, size_t size, uint64_t limit);

#endif
