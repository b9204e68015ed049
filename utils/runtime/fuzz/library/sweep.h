/* SPDX-License-Identifier: Apache-2.0 */
/* Systematic variants of each input that has reached a new basic block, like AFL's deterministic
 * stage. The faults that they aim at take no branch of their own, so coverage gives the fuzzer no
 * hint: a truncated input, a container that is exactly full, an unchecked allocation, an incomplete
 * reset. */
#ifndef TRANSVER_FUZZ_LIBRARY_SWEEP_H
#define TRANSVER_FUZZ_LIBRARY_SWEEP_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

/* The number of inputs that wait for their variants. */
enum { SWEEP_CAPACITY = 4096 };
extern unsigned sweep_count RESERVED(sweep_count);

void enqueue_sweep(const uint8_t *data, size_t size) RESERVED(enqueue_sweep);

/* Tries to replace SEQUENCE by a variant of one of them. Returns true if it did. */
int take_variant(struct tv_sequence *sequence) RESERVED(take_variant);

/* Likewise, but lets the next place fail at which the last call allocates. These variants are few,
 * and are tried in order. The next execution must be followed by finish_variant(). HAS_FAILED says
 * whether there was such a place. */
int take_failure_variant(struct tv_sequence *sequence) RESERVED(take_failure_variant);
void finish_variant(int has_failed) RESERVED(finish_variant);

/* If a repeated substring has deepened a recursion, many more copies may overflow the stack. That
 * is tried a few times for each magnitude of the USED_STACK, in bytes. */
int deepen(struct tv_sequence *sequence, size_t used_stack) RESERVED(deepen);

#endif
