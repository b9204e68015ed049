/* SPDX-License-Identifier: Apache-2.0 */
/* The mutator of a plain harness (harness/harness-mutator.h, which describes these functions). The
 * other mutations are built from its parts. */
#ifndef TRANSVER_FUZZ_LIBRARY_MUTATOR_H
#define TRANSVER_FUZZ_LIBRARY_MUTATOR_H

#include "../core/substitute.h"
#include "../harness/harness-input.h"

extern int tv_keeps_calls RESERVED(keeps_calls);
void tv_mutate(struct tv_sequence *sequence) RESERVED(mutate);
int tv_cross_over(struct tv_sequence *sequence, struct tv_sequence *other) RESERVED(cross_over);

unsigned tv_insert_step(struct tv_sequence *sequence, unsigned at, const struct tv_step *step,
                        struct tv_field sample, unsigned depth) RESERVED(insert_step);
int tv_insert_call(struct tv_sequence *sequence, unsigned at, struct tv_call call)
    RESERVED(insert_call);
void tv_remove_call(struct tv_sequence *sequence, unsigned at) RESERVED(remove_call);
int tv_reuse_object(struct tv_sequence *sequence, unsigned at) RESERVED(reuse_object);
int tv_switch_reader(struct tv_call *call) RESERVED(switch_reader);
int tv_is_repeatable(const struct tv_step *step) RESERVED(is_repeatable);

struct tv_field *tv_pick_field(struct tv_sequence *sequence, const char kinds[2])
    RESERVED(pick_field);
int tv_is_binary(struct tv_field field) RESERVED(is_binary);
uint64_t tv_boundary(unsigned bytes) RESERVED(boundary);
void tv_store_integer(uint8_t *at, uint64_t value, unsigned bytes, int is_big_endian)
    RESERVED(store_integer);
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t capacity);

/* The worker defines these two. The first may replace SEQUENCE, which has just run, by the next
 * input, and then returns true. The second returns true if that input may be huge. */
int next_variant(struct tv_sequence *sequence) RESERVED(next_variant);
int may_be_slow(void) RESERVED(may_be_slow);

/* Replaces OLD_SIZE bytes in the data of FIELD. The result is valid until the next call. */
int replace_range(struct tv_field *field, size_t at, size_t old_size, const uint8_t *text,
                  size_t size) RESERVED(replace_range);

#endif
