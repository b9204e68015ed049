/* SPDX-License-Identifier: Apache-2.0 */
/* Satisfies a logged comparison (comparisons.h). One operand is looked up in the data of the input,
 * in the ways in which formats encode it, and gives way to the other in the same encoding. */
#ifndef TRANSVER_FUZZ_SUBSTITUTE_H
#define TRANSVER_FUZZ_SUBSTITUTE_H

#include "comparisons.h"

/* Returns a random number below BOUND. Each fuzzer defines it, since a harness has its own. */
unsigned tv_random(size_t bound) RESERVED(random);

/* Returns C, with the latest or the sampled operands. `other` is a random case of a switch, and
 * `seen` is either of two variables. */
struct tv_comparison tv_choose_operands(const struct tv_comparison_log *log, struct tv_comparison c)
    RESERVED(choose_operands);

/* A search in DATA, which begins at START and wraps around. If it succeeds, the caller should
 * replace OLD_SIZE bytes at the offset AT by TEXT. */
struct tv_substitution {
  const void *data;
  size_t size, start, at, old_size;
  struct tv_operand text;
};

/* These return whether they have found SEEN. */
int tv_substitute_text(struct tv_substitution *s, struct tv_operand seen, struct tv_operand wanted)
    RESERVED(substitute_text);
/* FORMAT prints a `long long`. */
int tv_substitute_digits(struct tv_substitution *s, const char *format, long long seen,
                         long long wanted) RESERVED(substitute_digits);
/* Tries both byte orders. */
int tv_substitute_binary(struct tv_substitution *s, unsigned bytes, uint64_t seen, uint64_t wanted)
    RESERVED(substitute_binary);
/* Chooses the encoding. Unless it is null, OTHER supplies a value of that size instead of WANTED.
 */
int tv_substitute_integer(struct tv_substitution *s, uint64_t seen, uint64_t wanted,
                          uint64_t (*other)(unsigned bytes)) RESERVED(substitute_integer);

#endif
