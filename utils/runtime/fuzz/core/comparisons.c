/* SPDX-License-Identifier: Apache-2.0 */
#include "comparisons.h"

struct tv_comparison_log *tv_active_log;
uint64_t tv_comparison_total, tv_comparison_limit = UINT64_MAX;
void (*tv_on_comparison_limit)(void);

void tv_forget_comparisons(struct tv_comparison_log *log) {
  tv_comparison_total = log->count = 0;
  log->execution++;
}

static uint64_t hash_match(uint32_t code, uint64_t value) { return tv_mix(tv_mix(0, code), value); }

int tv_has_matched(const struct tv_comparison_log *log, uint32_t code, uint64_t value) {
  return log->matches[hash_match(code, value) >> 48] == (uint32_t)hash_match(code, value);
}

/* Returns true if this comparison becomes the sample of its place (reservoir sampling). */
static inline int add_comparison(uint32_t code, enum tv_comparison_kind kind, uint64_t seen,
                                 uint64_t other) {
  static uint64_t random;
  struct tv_comparison_log *log = tv_active_log;
  struct tv_comparison *c = &log->places[tv_place_of(code)];
  tv_comparison_total++;
  if (kind == TV_WITH_VARIABLE && seen == other && seen > UINT8_MAX)
    log->matches[hash_match(code, seen) >> 48] = hash_match(code, seen);
  if (c->execution != log->execution)
    log->latest[log->count++ % TV_PLACES] = tv_place_of(code);
  if (c->execution != log->execution || c->code != code)
    *c = (struct tv_comparison){.code = code, .execution = log->execution, .kind = kind};
  c->seen = seen, c->other = other;
  /* Each forked execution starts with the same state of the generator. */
  random = random * 6364136223846793005u + log->execution;
  if ((random >> 32) * ++c->count >> 32)
    return 0;
  c->sampled_seen = seen, c->sampled_other = other;
  return 1;
}

/* Returns true if libFuzzer should see the comparison too. */
static inline int log_integers(const void *caller, enum tv_comparison_kind kind, uint64_t seen,
                               uint64_t other) {
  if (!tv_active_log)
    return 0;
  add_comparison((uintptr_t)caller, kind, seen, other);
  if (tv_comparison_total > tv_comparison_limit)
    tv_on_comparison_limit();
  return tv_active_log->informs_libfuzzer;
}

/* A plain loop, which no sanitizer checks: the function may have stopped at the first byte. For the
 * same reason, the next page may not exist. */
static void copy_operand(struct tv_operand *to, const uint8_t *from, size_t limit, int is_string) {
  const size_t in_page = 4096 - (uintptr_t)from % 4096;
  limit = limit < in_page ? limit : in_page;
  for (to->size = 0; to->size < limit && to->size < sizeof to->bytes; to->size++)
    if (!(to->bytes[to->size] = from[to->size]) && is_string)
      return;
}

void tv_log_texts(const void *caller, enum tv_comparison_kind kind, int is_string, const void *seen,
                  size_t seen_limit, const void *other, size_t other_limit) {
  struct tv_comparison_log *log = tv_active_log;
  const uintptr_t code = (uintptr_t)caller;
  if (!log || code < log->code_begin || code >= log->code_end || !add_comparison(code, kind, 0, 0))
    return;
  copy_operand(&log->texts[tv_place_of(code)][0], seen, seen_limit, is_string);
  copy_operand(&log->texts[tv_place_of(code)][1], other, other_limit, is_string);
}

/* The real functions are weak, because a fuzzer that logs nothing is linked without --wrap.
 *
 * Sign extension lets a small negative operand match a narrow field. A constant comes first. */
#define INTEGERS(name, bits, kind)                                          \
  __attribute__((weak)) void __real_##name(uint##bits##_t, uint##bits##_t); \
  void __wrap_##name(uint##bits##_t a, uint##bits##_t b) {                  \
    const int##bits##_t seen = kind == TV_WITH_CONSTANT ? b : a,            \
                        other = kind == TV_WITH_CONSTANT ? a : b;           \
    if (log_integers(__builtin_return_address(0), kind, seen, other))       \
      __real_##name(a, b);                                                  \
  }
#define CASES(name)                                                                      \
  __attribute__((weak)) void __real_##name(uint64_t, const uint64_t *);                  \
  void __wrap_##name(uint64_t value, const uint64_t *cases) {                            \
    if (tv_active_log)                                                                   \
      tv_active_log->cases[tv_place_of((uintptr_t)__builtin_return_address(0))] = cases; \
    if (log_integers(__builtin_return_address(0), TV_WITH_CASES, value, 0))              \
      __real_##name(value, cases);                                                       \
  }
/* The functions with two parameters ignore the third. */
#define TEXTS(name, limit, is_string)                                                           \
  __attribute__((weak)) int __real_##name(const void *, const void *, size_t);                  \
  int __wrap_##name(const void *a, const void *b, size_t size) {                                \
    const int order = __real_##name(a, b, size);                                                \
    if (order)                                                                                  \
      tv_log_texts(__builtin_return_address(0), TV_WITH_STRING, is_string, a, limit, b, limit); \
    return order;                                                                               \
  }
#include "comparisons.def"
