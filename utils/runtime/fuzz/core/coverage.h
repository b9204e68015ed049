/* SPDX-License-Identifier: Apache-2.0 */
/* SanitizerCoverage has a counter for each basic block, which libFuzzer clears before an execution.
 * The fuzzers accumulate them in memory that outlives a process, to tell what is new. */
#ifndef TRANSVER_FUZZ_COVERAGE_H
#define TRANSVER_FUZZ_COVERAGE_H

#include "../../common/linkage.h"
#include <stddef.h>
#include <stdint.h>

extern __attribute__((weak, visibility("hidden"))) uint8_t __start___sancov_cntrs[],
    __stop___sancov_cntrs[];

/* Each execution sets this counter, because libFuzzer 14 gives up if no seed has any coverage. */
extern volatile uint64_t tv_has_run RESERVED(has_run);

/* Sets each of the COUNT bytes of COVERED whose counter is not 0. Returns how many are new. */
size_t tv_merge_coverage(uint8_t *covered, size_t count) RESERVED(merge_coverage);

#endif
