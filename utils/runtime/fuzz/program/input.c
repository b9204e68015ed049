/* SPDX-License-Identifier: Apache-2.0 */
#include "input.h"
#include "../core/shrink.h"
#include "../core/signals.h"
#include <ctype.h>
#include <string.h>

enum { HEADER = 3 };

void tv_set_field(struct field *field, const void *text, size_t size) {
  field->size = size < MAX_TEXT ? (unsigned)size : MAX_TEXT - 1;
  memcpy(field->text, text, field->size);
  field->text[field->size] = 0;
}

void tv_unpack_fields(struct fields *f, const unsigned char *data, size_t size) {
  const unsigned char *end = data + size;
  f->arguments = size > 0 ? data[0] % (MAX_STRINGS + 1) : 0;
  f->variables = size > 1 ? data[1] % (MAX_VARIABLES + 1) : 0;
  f->are_missing = size > 1 && data[1] >= 128;
  f->is_single_part = size > 1 && (data[1] & 64);
  size_t choices = size > 2 ? data[2] : 0;
  data += size < HEADER ? size : HEADER;
  if (choices > (size_t)(end - data))
    choices = (size_t)(end - data);
  tv_set_field(&f->choices, data, choices);
  data += choices;
  for (unsigned i = 0; i < f->arguments + f->variables; i++) {
    size_t length = strnlen((const char *)data, (size_t)(end - data));
    tv_set_field(&f->strings[i], data, length);
    data += length + (data + length < end);
  }
  tv_set_field(&f->text, data, (size_t)(end - data));
}

size_t tv_pack_fields(const struct fields *f, unsigned char *data, size_t capacity) {
  unsigned strings = f->arguments + f->variables;
  size_t size = HEADER + f->choices.size + f->text.size;
  for (unsigned i = 0; i < strings; i++)
    size += f->strings[i].size + 1;
  if (size > capacity)
    return 0;
  *data++ = (unsigned char)f->arguments;
  *data++ =
      (unsigned char)(f->variables + (f->are_missing ? 128 : 0) + (f->is_single_part ? 64 : 0));
  *data++ = (unsigned char)f->choices.size;
  memcpy(data, f->choices.text, f->choices.size);
  data += f->choices.size;
  for (unsigned i = 0; i < strings; i++) {
    memcpy(data, f->strings[i].text, f->strings[i].size);
    data += f->strings[i].size;
    *data++ = 0;
  }
  memcpy(data, f->text.text, f->text.size);
  return size;
}

void tv_replace_text(struct field *field, unsigned at, unsigned size, const char *other,
                     unsigned other_size) {
  static char copy[MAX_TEXT];
  if (field->size - size + other_size >= MAX_TEXT)
    return;
  memcpy(copy, other, other_size); /* OTHER may point into the field */
  memmove(field->text + at + other_size, field->text + at + size, field->size - at - size);
  memcpy(field->text + at, copy, other_size);
  field->size += other_size - size;
  field->text[field->size] = 0;
}

void tv_remove_argument(struct fields *f, unsigned at) {
  unsigned following = f->arguments + f->variables - at - 1;
  memmove(&f->strings[at], &f->strings[at + 1], following * sizeof *f->strings);
  f->arguments--;
}

/*===-- Minimizing ---------------------------------------------------------===*/

static struct fields best, other;
static struct {
  int (*fails)(const unsigned char *, size_t);
  unsigned executions_left;
  int64_t deadline;
} minimizer;

static int keeps_other(void) {
  static unsigned char packed[MAX_PACKED];
  const size_t size = tv_pack_fields(&other, packed, sizeof packed);
  minimizer.executions_left--;
  if (!size || !minimizer.fails(packed, size))
    return 0;
  best = other;
  return 1;
}

/* Applies CHANGE to `other`, a copy of the best input. Yields true if that has become the best. */
#define TRY(change)                                                        \
  (minimizer.executions_left && tv_microseconds() <= minimizer.deadline && \
   (other = best, (change), keeps_other()))

/* FIELD belongs to `other`. */
static int remove_text(void *field, size_t at, size_t count) {
  return TRY(tv_replace_text(field, at, count, "", 0));
}

void tv_minimize_fields(const unsigned char *data, size_t size, long milliseconds,
                        int (*fails)(const unsigned char *, size_t)) {
  minimizer.fails = fails;
  minimizer.executions_left = 600;
  minimizer.deadline = tv_microseconds() + 1000 * milliseconds;
  tv_unpack_fields(&best, data, size);
  for (unsigned i = best.arguments; i-- > 0;)
    (void)TRY(tv_remove_argument(&other, i));
  while (best.variables && TRY(other.variables--))
    ;
  if (best.are_missing)
    (void)TRY(other.are_missing = 0);
  for (unsigned i = 0; i <= best.arguments + best.variables; i++) {
    struct field *from = i ? &best.strings[i - 1] : &best.text;
    struct field *to = i ? &other.strings[i - 1] : &other.text;
    if (from->size && !remove_text(to, 0, from->size))
      tv_shrink_data(from->text, from->size, remove_text, to);
    for (unsigned at = 0; at < from->size; at++)
      if (!isprint((unsigned char)from->text[at]) && from->text[at] != '\n')
        (void)TRY(to->text[at] = 'a');
  }
}
