/* SPDX-License-Identifier: Apache-2.0 */
#include "substitute.h"
#include <stdio.h>

struct tv_comparison tv_choose_operands(const struct tv_comparison_log *log,
                                        struct tv_comparison c) {
  if (c.count > 1 && tv_random(2))
    c.seen = c.sampled_seen, c.other = c.sampled_other;
  const uint64_t *cases = log->cases[tv_place_of(c.code)];
  if (c.kind == TV_WITH_CASES && cases && cases[0])
    c.other = cases[2 + tv_random(cases[0])];
  else if (c.kind == TV_WITH_VARIABLE && tv_random(2))
    c = (struct tv_comparison){.seen = c.other, .other = c.seen, .kind = c.kind};
  return c;
}

int tv_substitute_text(struct tv_substitution *s, struct tv_operand seen,
                       struct tv_operand wanted) {
  if (!seen.size || s->size < seen.size)
    return 0;
  /* libFuzzer would add the arguments of memmem() to its dictionary. */
  const uint8_t *data = s->data;
  const size_t places = s->size - seen.size + 1;
  for (size_t left = places, at = s->start % places; left--; at = at + 1 < places ? at + 1 : 0) {
    size_t same = 0;
    while (same < seen.size && data[at + same] == seen.bytes[same])
      same++;
    if (same == seen.size) {
      s->at = at, s->old_size = same, s->text = wanted;
      return 1;
    }
  }
  return 0;
}

static struct tv_operand as_digits(const char *format, long long value) {
  struct tv_operand text;
  text.size = sprintf((char *)text.bytes, format, value);
  return text;
}

int tv_substitute_digits(struct tv_substitution *s, const char *format, long long seen,
                         long long wanted) {
  return tv_substitute_text(s, as_digits(format, seen), as_digits(format, wanted));
}

static struct tv_operand as_binary(uint64_t value, unsigned bytes, int is_big_endian) {
  struct tv_operand text = {.size = bytes};
  for (unsigned i = 0; i < bytes; i++)
    text.bytes[is_big_endian ? bytes - 1 - i : i] = value >> 8 * i;
  return text;
}

int tv_substitute_binary(struct tv_substitution *s, unsigned bytes, uint64_t seen,
                         uint64_t wanted) {
  for (unsigned order = tv_random(2), left = bytes > 1 ? 2 : 1; left--; order ^= 1)
    if (tv_substitute_text(s, as_binary(seen, bytes, order), as_binary(wanted, bytes, order)))
      return 1;
  return 0;
}

int tv_substitute_integer(struct tv_substitution *s, uint64_t seen, uint64_t wanted,
                          uint64_t (*other)(unsigned bytes)) {
  if (!tv_random(6))
    return tv_substitute_digits(s, "%lld", seen, other ? other(4 << tv_random(2)) : wanted);
  /* A wide match is the least likely to be a coincidence. */
  for (unsigned bytes = 8; bytes && tv_fits_in(seen, bytes); bytes /= 2) {
    if (!other && !tv_fits_in(wanted, bytes))
      break;
    if (bytes > 1 && tv_fits_in(seen, bytes / 2) && !tv_random(3))
      continue;
    if (tv_substitute_binary(s, bytes, seen, other ? other(bytes) : wanted))
      return 1;
  }
  return 0;
}
