/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the inputs to mutate, for part of the time; libFuzzer chooses for the rest.
 *
 * Like AFL's favored inputs, the cheapest input is kept for each basic block and each magnitude of
 * its execution count. A walk starts from one of these, and accumulates only the mutations that
 * still reach its block (compare Lemieux and Sen, "FairFuzz", ASE 2018). Walks prefer changed code,
 * the blocks that have had the least time, and those next to code that has not been reached.
 *
 * In changed code, an input is also kept for each distance between the operands of a comparison,
 * as libFuzzer's value profile would do for all code. Some walks there only delete parts of their
 * input, so that the others mutate what matters. */
#ifndef TRANSVER_FUZZ_LIBRARY_SCHEDULE_H
#define TRANSVER_FUZZ_LIBRARY_SCHEDULE_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

void initialize_schedule(void) RESERVED(initialize_schedule);

/* Accounts for the latest execution, which took TIME microseconds. Returns true if its input has
 * become a favored one of a changed function. */
int update_schedule(const uint8_t *data, size_t size, uint64_t time, int is_rejected)
    RESERVED(update_schedule);

/* Returns true if the next input belongs to a walk, which this function may start. */
int is_walking(void) RESERVED(is_walking);
/* Likewise, but starts none. */
int is_within_walk(void) RESERVED(is_within_walk);
/* Stores the next input of the walk in SEQUENCE. Returns 0 if it has yet to be mutated. */
int take_step(struct tv_sequence *sequence) RESERVED(take_step);
/* The next input does not belong to the walk, although that may continue later. */
void interrupt_walk(void) RESERVED(interrupt_walk);

/* Returns true if the other inputs have had MICROSECONDS more than a third of the walks' time. */
int are_walks_behind(uint64_t microseconds) RESERVED(are_walks_behind);

#endif
