/* SPDX-License-Identifier: Apache-2.0 */
/* Mutates the part of an input that the code has compared (core/substitute.h). The part becomes
 * the other operand, or a boundary value. */
#ifndef TRANSVER_FUZZ_LIBRARY_OPERANDS_H
#define TRANSVER_FUZZ_LIBRARY_OPERANDS_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

/* Prefers the comparisons in the function of BLOCK from now on, or none if that is negative. */
void focus_on_function_of(int block) RESERVED(focus_on_function_of);

/* SEQUENCE should be the one that has just run. Prefers the data near CURSOR, which may point
 * anywhere. Returns 0 if SEQUENCE is unchanged. */
int mutate_compared(struct tv_sequence *sequence, const uint8_t *cursor) RESERVED(mutate_compared);

/* The caller of repair_checksum() counts the successes. */
struct checksum_site {
  uint32_t attempts, successes;
};

/* Looks for a failed comparison with a part of the input that has passed it before, and updates
 * that part. SEQUENCE must be the one that has just run. Returns NULL if it is unchanged. */
struct checksum_site *repair_checksum(struct tv_sequence *sequence) RESERVED(repair_checksum);

#endif
