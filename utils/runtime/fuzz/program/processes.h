/* SPDX-License-Identifier: Apache-2.0 */
/* The entry points for libFuzzer, and the processes in which executions run.
 *
 * They run in libFuzzer's process, each from the same state (core/reset.h). If one ends that
 * process, as a finding does, the supervisor (core/supervisor.h) repeats it in a new one. Unless
 * this confirms a finding, libFuzzer restarts. After a few restarts, or if the state cannot be
 * reset, the supervisor forks every execution; libFuzzer's process is too large to fork quickly. */
#ifndef TRANSVER_FUZZ_PROCESSES_H
#define TRANSVER_FUZZ_PROCESSES_H

#include "../../common/linkage.h"
#include <stddef.h>
#include <stdint.h>

/* Runs the program on DATA. Returns whether it was abandoned after LIMIT comparisons. */
int tv_execute_input(const unsigned char *data, size_t size, uint64_t limit)
    RESERVED(execute_input);

#endif
