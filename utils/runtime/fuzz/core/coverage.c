/* SPDX-License-Identifier: Apache-2.0 */
#include "coverage.h"

__attribute__((section("__libfuzzer_extra_counters"), used)) volatile uint64_t tv_has_run;

size_t tv_merge_coverage(uint8_t *covered, size_t count) {
  /* Usually nothing is new, and this loop can be vectorized. */
  uint8_t unseen = 0;
  for (size_t i = 0; i < count; i++)
    unseen |= __start___sancov_cntrs[i] & ~covered[i];
  size_t added = 0;
  for (size_t i = 0; unseen && i < count; i++)
    if (__start___sancov_cntrs[i] && !covered[i]) {
      covered[i] = 0xff;
      added++;
    }
  return added;
}
