/* SPDX-License-Identifier: Apache-2.0 */
#include "operands.h"
#include "code.h"
#include "execution.h"
#include "mutator.h"

/* The addresses of a function. */
static struct {
  uint32_t begin, size;
} focus;

void focus_on_function_of(int block) {
  focus.size = 0;
  if (block < 0)
    return;
  const struct basic_block *first = &__start___sancov_pcs[block], *last = first;
  while (!first->is_entry)
    first--;
  while (last + 1 < __stop___sancov_pcs && !last[1].is_entry)
    last++;
  focus.begin = first->address;
  focus.size = last->address - first->address + CODE_CHUNK;
}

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

static struct tv_substitution search_in(const struct tv_field *field, size_t start) {
  return (struct tv_substitution){.data = field->data, field->size, start};
}

static int apply(struct tv_field *field, const struct tv_substitution *s) {
  return replace_range(field, s->at, s->old_size, s->text.bytes, s->text.size);
}

/* Replaces one operand of PAIR by the other, in an argument of SEQUENCE that contains it. */
static int replace_operand(struct tv_sequence *sequence, const struct tv_operand pair[2]) {
  for (unsigned tries = 0, side = tv_random(2); tries < 2 * sequence->count; tries++, side ^= 1) {
    struct tv_call *call = &sequence->calls[sequence->count - 1 - tries / 2];
    /* A program's command line is its last field. A word in its file may be a coincidence. */
    for (size_t i = strlen(call->step->fields); i--;) {
      struct tv_substitution s = search_in(&call->fields[i], tv_random(TV_MAX_DATA));
      if (tv_random(4) && tv_substitute_text(&s, pair[side], pair[!side]) &&
          apply(&call->fields[i], &s))
        return 1;
    }
  }
  return 0;
}

struct checksum_site *repair_checksum(struct tv_sequence *sequence) {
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
    struct tv_substitution octal = search_in(data, 0),
                           binary = search_in(data, tv_random(TV_MAX_DATA));
    if ((tv_substitute_digits(&octal, "%llo", stored, computed) && apply(data, &octal)) ||
        (tv_substitute_binary(&binary, bytes, stored, computed) && apply(data, &binary)))
      return site;
  }
  return NULL;
}

int mutate_compared(struct tv_sequence *sequence, const uint8_t *cursor) {
  for (unsigned tries = comparisons.count ? 4 : 0; tries--;) {
    struct tv_comparison c = pick_comparison();
    if (c.kind == TV_WITH_STRING) {
      if (replace_operand(sequence, comparisons.texts[tv_place_of(c.code)]))
        return 1;
      continue;
    }
    c = tv_choose_operands(&comparisons, c);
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
    struct tv_substitution s = search_in(data, start);
    const int wants_boundary = c.kind != TV_WITH_CASES && !tv_random(3);
    if (tv_substitute_integer(&s, c.seen, c.other, wants_boundary ? tv_boundary : NULL) &&
        apply(data, &s))
      return 1;
  }
  return 0;
}
