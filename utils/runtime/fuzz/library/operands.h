/* SPDX-License-Identifier: Apache-2.0 */
/* Mutates the part of an input that the code has compared (core/comparisons.h). The part becomes
 * the other operand, or a boundary value. */

static struct tv_comparison_log comparisons;

/* The addresses of the function that the current walk aims at (schedule.h). */
static struct {
  uint32_t begin, size;
} focus;

/* Returns a random comparison of the latest execution in that function, or NULL. */
static const struct tv_comparison *pick_in_focus(void) {
  const struct tv_comparison *picked = NULL;
  for (unsigned i = 0, total = 0; focus.size && i < comparisons.count; i++) {
    const struct tv_comparison *c = tv_latest_comparison(&comparisons, i);
    const unsigned weight = c->kind == TV_WITH_CASES ? 8 : 1;
    if (c->code - focus.begin < focus.size && tv_random(total += weight) < weight)
      picked = c;
  }
  return picked;
}

/* Prefers the comparisons that have been chosen rarely, which are usually the deep ones, and those
 * in focus. */
static struct tv_comparison pick_comparison(void) {
  static uint32_t uses[1 << 16];
  const struct tv_comparison *near = tv_random(2) ? pick_in_focus() : NULL;
  if (near)
    return *near;
  uint32_t *least = NULL;
  struct tv_comparison best = {0};
  for (unsigned tries = 2 << tv_random(5); tries--;) {
    const struct tv_comparison *c =
        tv_latest_comparison(&comparisons, tv_random(comparisons.count));
    uint32_t *own = &uses[c->code * 0x9e3779b1u >> 16];
    if (!least || *own < *least)
      least = own, best = *c;
  }
  *least += best.kind >= TV_WITH_CASES ? 1 : 4;
  return best;
}

/* Replaces OLD_SIZE bytes in the data of FIELD. The result is valid until the next call. */
static int replace_range(struct tv_field *field, size_t at, size_t old_size, const uint8_t *text,
                         size_t size) {
  static uint8_t data[TV_MAX_DATA];
  if (field->size - old_size + size > sizeof data)
    return 0;
  memcpy(data, field->data, at);
  memcpy(data + at, text, size);
  memcpy(data + at + size, field->data + at + old_size, field->size - at - old_size);
  *field = (struct tv_field){field->number & ~(uint64_t)0xff, data, field->size - old_size + size};
  return 1;
}

/* Replaces the first occurrence of OLD from the offset START on, cyclically. Returns 0 if there is
 * none. */
static int replace_bytes(struct tv_field *field, size_t start, const uint8_t *old, size_t old_size,
                         const uint8_t *text, size_t size) {
  if (field->size < old_size)
    return 0;
  /* libFuzzer would add the arguments of memmem() to its dictionary. */
  const size_t places = field->size - old_size + 1;
  for (size_t left = places, at = start % places; left--; at = at + 1 < places ? at + 1 : 0) {
    size_t same = 0;
    while (same < old_size && field->data[at + same] == old[same])
      same++;
    if (same == old_size)
      return replace_range(field, at, old_size, text, size);
  }
  return 0;
}

static int replace_digits(struct tv_field *field, size_t start, const char *format, long long seen,
                          long long wanted) {
  uint8_t old[24], text[24];
  return replace_bytes(field, start, old, sprintf((char *)old, format, seen), text,
                       sprintf((char *)text, format, wanted));
}

/* Tries both byte orders. */
static int replace_binary(struct tv_field *field, size_t start, unsigned bytes, uint64_t seen,
                          uint64_t wanted) {
  uint8_t old[8], text[8];
  for (unsigned order = tv_random(2), left = bytes > 1 ? 2 : 1; left--; order ^= 1) {
    tv_store_integer(old, seen, bytes, order);
    tv_store_integer(text, wanted, bytes, order);
    if (replace_bytes(field, start, old, bytes, text, bytes))
      return 1;
  }
  return 0;
}

/* Replaces SEEN in the data of FIELD. A wide match is the least likely to be a coincidence. */
static int replace_integer(struct tv_field *field, size_t start, uint64_t seen, uint64_t wanted,
                           int wants_boundary) {
  if (!tv_random(6))
    return replace_digits(field, start, "%lld", seen,
                          wants_boundary ? tv_boundary(4 << tv_random(2)) : wanted);
  for (unsigned bytes = 8; bytes && tv_fits_in(seen, bytes); bytes /= 2) {
    if (!wants_boundary && !tv_fits_in(wanted, bytes))
      break;
    if (bytes > 1 && tv_fits_in(seen, bytes / 2) && !tv_random(3))
      continue;
    if (replace_binary(field, start, bytes, seen, wants_boundary ? tv_boundary(bytes) : wanted))
      return 1;
  }
  return 0;
}

/* Replaces one operand of PAIR by the other, in an argument of SEQUENCE that contains it. */
static int replace_operand(struct tv_sequence *sequence, const struct tv_operand pair[2]) {
  for (unsigned tries = 0, side = tv_random(2); tries < 2 * sequence->count; tries++, side ^= 1) {
    struct tv_call *call = &sequence->calls[sequence->count - 1 - tries / 2];
    /* A program's command line is its last field. A word in its file may be a coincidence. */
    for (size_t i = pair[side].size ? strlen(call->step->fields) : 0; i--;)
      if (tv_random(4) && replace_bytes(&call->fields[i], tv_random(TV_MAX_DATA), pair[side].bytes,
                                        pair[side].size, pair[!side].bytes, pair[!side].size))
        return 1;
  }
  return 0;
}

/* The caller of repair_checksum() counts the successes. */
struct checksum_site {
  uint32_t attempts, successes;
};

/* Looks for a failed comparison with a part of the input that has passed it before, and updates
 * that part. SEQUENCE must be the one that has just run. Returns NULL if it is unchanged. */
static struct checksum_site *repair_checksum(struct tv_sequence *sequence) {
  static struct checksum_site sites[1 << 16];
  struct tv_field *data = tv_pick_field(sequence, "d");
  for (unsigned i = 0; data && i < 2 * comparisons.count; i++) {
    const struct tv_comparison *c = tv_latest_comparison(&comparisons, i / 2);
    const uint64_t stored = i % 2 ? c->seen : c->other, computed = i % 2 ? c->other : c->seen;
    if (c->kind != TV_WITH_VARIABLE || stored == computed || stored <= UINT8_MAX)
      continue;
    struct checksum_site *site = &sites[c->code * 0x9e3779b1u >> 16];
    if (!tv_has_matched(&comparisons, c->code, stored) ||
        (site->attempts > 16 * (1 + site->successes) && tv_random(64)))
      continue;
    site->attempts++;
    unsigned bytes = 2;
    while (!tv_fits_in(stored, bytes) || !tv_fits_in(computed, bytes))
      bytes *= 2;
    if (replace_digits(data, 0, "%llo", stored, computed) ||
        replace_binary(data, tv_random(TV_MAX_DATA), bytes, stored, computed))
      return site;
  }
  return NULL;
}

/* SEQUENCE should be the one that has just run. Prefers the data near CURSOR, which may point
 * anywhere. Returns 0 if SEQUENCE is unchanged. */
static int mutate_compared(struct tv_sequence *sequence, const uint8_t *cursor) {
  for (unsigned tries = comparisons.count ? 4 : 0; tries--;) {
    struct tv_comparison c = pick_comparison();
    if (c.kind == TV_WITH_STRING) {
      if (replace_operand(sequence, comparisons.texts[tv_place_of(c.code)]))
        return 1;
      continue;
    }
    if (c.count > 1 && tv_random(2))
      c.seen = c.sampled_seen, c.other = c.sampled_other;
    const uint64_t *cases = comparisons.cases[tv_place_of(c.code)];
    if (c.kind == TV_WITH_CASES && cases && cases[0])
      c.other = cases[2 + tv_random(cases[0])];
    else if (c.kind == TV_WITH_VARIABLE && tv_random(2))
      c = (struct tv_comparison){.seen = c.other, .other = c.seen};
    if (c.seen == c.other || (c.kind != TV_WITH_CASES && !tv_random(3)))
      c.other += tv_random(2) ? 1 : -1;
    struct tv_field *number = tv_pick_field(sequence, "i"), *data = tv_pick_field(sequence, "d");
    /* Zero is too common to identify a field. */
    if (!c.seen && tries && tv_random(4))
      continue;
    if (number && (!data || ((uint8_t)number->number == (uint8_t)c.seen && tv_random(2)))) {
      number->number = tv_random(4) ? c.other : number->number + c.other - c.seen;
      return 1;
    }
    if (!data)
      continue;
    /* A string that is only a separator, such as "/", is a boundary case. */
    if (c.kind == TV_WITH_CONSTANT && c.other - ' ' < 96 && data->size && data->size < 256 &&
        !tv_is_binary(*data) && !tv_random(8))
      return replace_range(data, 0, data->size, &(uint8_t){c.other}, 1);
    size_t start = (uintptr_t)cursor - (uintptr_t)data->data + tv_random(16) - 12;
    if (start >= data->size || !tv_random(3))
      start = tv_random(TV_MAX_DATA);
    if (replace_integer(data, start, c.seen, c.other, c.kind != TV_WITH_CASES && !tv_random(3)))
      return 1;
  }
  return 0;
}
