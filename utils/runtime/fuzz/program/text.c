/* SPDX-License-Identifier: Apache-2.0 */
#include "text.h"
#include "program.h"
#include <ctype.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

static uint64_t state = 1;

void tv_seed_random(unsigned seed) { state = seed * 0x9e3779b97f4a7c15u + 1; }

unsigned tv_random(size_t bound) {
  state ^= state << 13;
  state ^= state >> 7;
  state ^= state << 17;
  return (unsigned)((state >> 16) % bound);
}

const char *tv_any_word(void) { return tv_fuzzed.words[tv_random(tv_fuzzed.word_count)]; }

void tv_put(struct piece *out, const char *text, size_t size) {
  if (size > sizeof out->text - 1 - out->size)
    size = sizeof out->text - 1 - out->size;
  memcpy(out->text + out->size, text, size);
  out->text[out->size += (unsigned)size] = 0;
}

static long long any_number(void) {
  static const long long limits[] = {INT_MAX, INT_MIN, INT_MAX - 10, LLONG_MAX};
  switch (tv_random(9)) {
  case 8:
    return limits[tv_random(4)];
  case 0:
    return 0;
  case 1:
  case 2:
    return tv_random(12);
  case 3:
    return tv_fuzzed.numbers[tv_random(tv_fuzzed.number_count)];
  case 4:
  case 5:
    return tv_fuzzed.numbers[tv_random(tv_fuzzed.constant_count)];
  case 6:
    return tv_random(1000);
  default:
    return (long long)tv_random(1u << 31) - (1 << 30);
  }
}

void tv_put_value(struct piece *out, long long value) {
  char digits[32];
  snprintf(digits, sizeof digits, "%lld", value);
  tv_put(out, digits, strlen(digits));
}

void tv_put_number(struct piece *out) {
  const long long value = any_number();
  tv_put_value(out, tv_random(8) || value == LLONG_MIN ? value : -value);
}

void tv_put_run(struct piece *out, unsigned size) {
  char letter = (char)('a' + tv_random(26));
  while (size--)
    tv_put(out, &letter, 1);
}

void tv_put_letters(struct piece *out) {
  tv_put_run(out, tv_random(10) ? 1 + tv_random(6) : 1 + tv_random(200));
}

void tv_put_formatted(struct piece *out, const char *format) {
  for (; *format; format++) {
    if (*format != '%') {
      tv_put(out, format, 1);
      continue;
    }
    format += 1 + strspn(format + 1, "*0123456789.lhjztLq-+ #'");
    if (*format == '[') {
      format += format[1] == ']' || (format[1] == '^' && format[2] == ']');
      format = strchr(format + 1, ']') ? strchr(format + 1, ']') : "]";
      tv_put_letters(out);
    } else if (*format == 's' || *format == 'c') {
      const char *word = tv_any_word();
      if (*format == 'c')
        tv_put(out, word, 1);
      else if (tv_random(2) && !strchr(word, '%'))
        tv_put(out, word, strlen(word));
      else
        tv_put_letters(out);
    } else if (*format == '%') {
      tv_put(out, "%", 1);
    } else if (*format) {
      tv_put_number(out);
    } else {
      return;
    }
  }
}

void tv_choose_range(const struct field *field, int by_line, unsigned *at, unsigned *size) {
  unsigned begin = field->size ? tv_random(field->size) : 0, end = begin;
#define ENDS(c) (by_line ? (c) == '\n' : !isalnum((unsigned char)(c)))
  while (begin > 0 && !ENDS(field->text[begin - 1]))
    begin--;
  while (end < field->size && !ENDS(field->text[end]))
    end++;
#undef ENDS
  end += by_line && end < field->size;
  *at = begin;
  *size = end - begin;
}

/* Appends a word from elsewhere in the input, since programs often look up names that they read
 * earlier. */
static void put_known(struct piece *out, const struct fields *input) {
  unsigned i = tv_random(input->arguments + input->variables + 2), at, size;
  const struct field *from =
      i < input->arguments + input->variables ? &input->strings[i] : &input->text;
  tv_choose_range(from, 0, &at, &size);
  tv_put(out, from->text + at, size);
}

void tv_put_word(struct piece *out, const struct fields *input) {
  const char *word = tv_any_word();
  switch (tv_random(7)) {
  case 0:
  case 1:
    tv_put_number(out);
    return;
  case 2:
    put_known(out, input);
    return;
  case 3: /* treat the word as a getopt() option string */
    if (isalnum((unsigned char)*word) && strlen(word) < 20) {
      char option[2] = {'-', word[tv_random((unsigned)strlen(word))]};
      tv_put(out, option, isalnum((unsigned char)option[1]) ? 2 : 1);
      return;
    }
  }
  if (word[0] && word[1] && strchr(word, '%'))
    tv_put_formatted(out, word);
  else if (tv_random(8) == 0)
    tv_put_letters(out);
  else
    tv_put(out, word, strlen(word));
}
