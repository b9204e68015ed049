/* SPDX-License-Identifier: Apache-2.0 */
/* Logs what an execution compares, so that a mutator can satisfy the comparison (input-to-state
 * correspondence; Aschermann et al., "Redqueen", NDSS 2019). If a program compares the input word
 * "dep" with "deposit", substituting "deposit" probably reaches new code.
 *
 * The linker redirects the functions in comparisons.def to the log. It has one entry for each place
 * in the code. A search through a table compares many values at one place, so the entry keeps a
 * random one of them. Two places with the same hash overwrite each other.
 *
 * libFuzzer has a table of its own. It mixes the operands of many executions, keeps only the latest
 * few strings, and cannot replace a word by one of another length. It also searches for an integer
 * at the width of the comparison. In unoptimized code that is at least the width of int, so it
 * misses the fields of one and two bytes. */
#ifndef TRANSVER_FUZZ_COMPARISONS_H
#define TRANSVER_FUZZ_COMPARISONS_H

#include "../../common/linkage.h"
#include <stddef.h>
#include <stdint.h>

enum { TV_PLACE_BITS = 12, TV_PLACES = 1 << TV_PLACE_BITS, TV_MAX_OPERAND = 40 };

enum tv_comparison_kind {
  TV_WITH_VARIABLE,
  TV_WITH_CONSTANT,
  TV_WITH_CASES,
  TV_WITH_STRING, /* Either text may come from the input. */
  /* The first text was searched or parsed. It should end with the second, be a number, or match the
   * second as a format. */
  TV_WANTS_SUFFIX,
  TV_WANTS_NUMBER,
  TV_WANTS_FORMAT
};

struct tv_comparison {
  uint64_t seen, other; /* The latest integers, sign-extended. */
  uint64_t sampled_seen, sampled_other;
  uint32_t code, execution;
  uint32_t count; /* Of the comparisons at this place in that execution. */
  enum tv_comparison_kind kind;
};

struct tv_operand {
  uint8_t size, bytes[TV_MAX_OPERAND];
};

struct tv_comparison_log {
  uintptr_t code_begin, code_end; /* Only this code's comparisons of texts are logged. */
  int informs_libfuzzer; /* Its mutations get the integers too. */
  unsigned execution;
  unsigned count; /* See tv_latest_comparison(). */
  uint16_t latest[TV_PLACES];
  /* These three are indexed by tv_place_of(). */
  struct tv_comparison places[TV_PLACES];
  struct tv_operand texts[TV_PLACES][2];
  const uint64_t *cases[TV_PLACES]; /* Clang's table of a switch: its size, width and values. */
  uint32_t matches[1 << 16]; /* See tv_has_matched(). */
};

/* Where comparisons are logged, or null. The memory may be shared with another process. */
extern struct tv_comparison_log *tv_active_log RESERVED(active_log);

/* The number of logged comparisons, a reproducible measure of an execution's length. */
extern uint64_t tv_comparison_total RESERVED(comparison_total);
/* Above this total, each comparison of integers calls tv_on_comparison_limit(). */
extern uint64_t tv_comparison_limit RESERVED(comparison_limit);
extern void (*tv_on_comparison_limit)(void) RESERVED(on_comparison_limit);

/* Prepares LOG for the next execution. */
void tv_forget_comparisons(struct tv_comparison_log *log) RESERVED(forget_comparisons);

/* Logs that CALLER has looked at two texts. Each ends after its limit or, if IS_STRING, before a
 * zero. */
void tv_log_texts(const void *caller, enum tv_comparison_kind kind, int is_string, const void *seen,
                  size_t seen_limit, const void *other, size_t other_limit) RESERVED(log_texts);

/* Returns true if two variables were once equal to VALUE at CODE. It may have been forgotten. */
int tv_has_matched(const struct tv_comparison_log *log, uint32_t code, uint64_t value)
    RESERVED(has_matched);

static inline unsigned tv_place_of(uint32_t code) {
  return code * 0x9e3779b1u >> (32 - TV_PLACE_BITS);
}

/* Returns an entry of the latest execution. INDEX is below the log's count. */
static inline const struct tv_comparison *tv_latest_comparison(const struct tv_comparison_log *log,
                                                               unsigned index) {
  return &log->places[log->latest[index % TV_PLACES]];
}

/* Returns true if BYTES suffice for the operand VALUE, as a signed or an unsigned number. */
static inline int tv_fits_in(uint64_t value, unsigned bytes) {
  return bytes == 8 || value >> 8 * bytes == 0 || (int64_t)value >> (8 * bytes - 1) == -1;
}

static inline uint64_t tv_mix(uint64_t a, uint64_t b) {
  return ((a ^ a >> 29) + b) * 0x9e3779b97f4a7c15u;
}

#endif
