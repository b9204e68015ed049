/* SPDX-License-Identifier: Apache-2.0 */
/* A local search among the short sequences of calls that reach new code.
 *
 * A changed branch often needs one particular earlier call, and its fault one later call. Random
 * insertions rarely find either among hundreds of functions. So whenever a sequence reaches a
 * changed block with fewer calls, each function is tried before its last call, after it, and as its
 * constructor.
 * Without a change, each function only gets to fill the object of the last call. */
#ifndef TRANSVER_FUZZ_LIBRARY_NEIGHBORS_H
#define TRANSVER_FUZZ_LIBRARY_NEIGHBORS_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

/* SEQUENCE must be that of the latest execution, and DATA its encoding. */
void enqueue_neighbors(const struct tv_sequence *sequence, const uint8_t *data, size_t size,
                       int has_new_block) RESERVED(enqueue_neighbors);
/* Returns 0 if none is left. */
int take_neighbor(struct tv_sequence *sequence) RESERVED(take_neighbor);

#endif
