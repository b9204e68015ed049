/* SPDX-License-Identifier: Apache-2.0 */
#include "tokens.h"
#include "mutator.h"

struct span {
  size_t begin, end;
};

static int is_digit(uint8_t c) { return c - (unsigned)'0' < 10; }
static int is_in_word(uint8_t c) { return is_digit(c) || (c | 32u) - 'a' < 26 || c == '_'; }
static int is_in_line(uint8_t c) { return c != '\n'; }

/* Returns the first maximal run of such characters that ends after AT. It may be empty. */
static struct span span_at(struct tv_field text, size_t at, int (*belongs)(uint8_t)) {
  while (at < text.size && !belongs(text.data[at]))
    at++;
  struct span found = {at, at};
  while (found.begin && belongs(text.data[found.begin - 1]))
    found.begin--;
  while (found.end < text.size && belongs(text.data[found.end]))
    found.end++;
  return found;
}

static int replace_number(struct tv_field *text, struct span old) {
  const unsigned bits = 8 << (tv_random(4) ? 2 + tv_random(2) : tv_random(2));
  const uint64_t value = tv_random(3) ? tv_boundary(bits / 8) & UINT64_MAX >> (64 - bits)
                                      : tv_random(4 << tv_random(20));
  uint8_t digits[24];
  return replace_range(
      text, old.begin, old.end - old.begin, digits,
      sprintf((char *)digits, tv_random(5) ? "%llu" : "-%llu", (unsigned long long)value));
}

static int is_quote(uint8_t c) { return c == '"' || c == '\''; }

/* Puts the start of an escape or of a multibyte character, or its rest, at an end of a string. */
static int break_string(struct tv_field *text, size_t at) {
  static const uint8_t bytes[] = {0x80, 0xc3, 0xe2, 0xf0, 0xff, '\\', '%', 0};
  const struct span quotes = span_at(*text, at, is_quote);
  return quotes.begin < quotes.end &&
         replace_range(text, quotes.begin + tv_random(2), 0, &bytes[tv_random(sizeof bytes)], 1);
}

int delete_tokens(struct tv_field *text) {
  int (*const belongs)(uint8_t) = tv_random(2) ? is_in_line : is_in_word;
  const struct span first = span_at(*text, tv_random(text->size), belongs);
  const size_t more = tv_random(text->size - first.end + 1) >> tv_random(6),
               end = span_at(*text, first.end + more, belongs).begin;
  return first.begin < end && replace_range(text, first.begin, end - first.begin, text->data, 0);
}

int mutate_tokens(struct tv_field *text, size_t at, struct tv_field donor) {
  const struct span word = span_at(*text, at, is_in_word), line = span_at(*text, at, is_in_line);
  struct span part;
  switch (tv_random(9)) {
  case 0:
    return replace_number(text, word);
  case 1:
  case 2:
    return replace_number(text, span_at(*text, at, is_digit));
  case 3:
  case 4:
    part = span_at(donor, tv_random(donor.size), is_in_word);
    return replace_range(text, word.begin, word.end - word.begin, donor.data + part.begin,
                         part.end - part.begin);
  case 5:
    part = span_at(donor, tv_random(donor.size), is_in_line);
    return replace_range(text, line.begin, 0, donor.data + part.begin,
                         part.end - part.begin + (part.end < donor.size));
  case 6:
    /* With its separator, this is an element of a list, or an escape sequence. */
    part = (struct span){word.begin - (word.begin > 0), word.end};
    text->number = TV_PUMP(part.begin, (uint8_t)(part.end - part.begin), 1 + tv_random(12));
    return 1;
  case 7:
    return break_string(text, at);
  default:
    return delete_tokens(text);
  }
}
