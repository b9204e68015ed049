/* SPDX-License-Identifier: Apache-2.0 */
#include "dialogue.h"
#include "environment.h"
#include "execution.h"
#include "processes.h"
#include "program.h"
#include "progress.h"
#include "text.h"
#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Appends a character, preferably one that the program mentions. */
static void put_character(struct piece *out) {
  for (unsigned tries = tv_random(4) ? tv_fuzzed.word_count : 0; tries; tries--) {
    const char *word = tv_any_word();
    if (isgraph((unsigned char)word[0]) && !word[1]) {
      tv_put(out, word, 1);
      return;
    }
  }
  tv_put(out, (char[]){(char)("aA1"[tv_random(3)] + tv_random(9))}, 1);
}

/* Appends an answer for the scanf() format FORMAT that the program is likely to accept. */
static void put_plausible(struct piece *out, const char *format) {
  for (; *format; format++) {
    if (*format != '%') {
      tv_put(out, format, 1);
      continue;
    }
    const char *conversion = format + 1 + strspn(format + 1, "*0123456789lhjztLq");
    if (!isalpha((unsigned char)*conversion)) {
      tv_put_formatted(out, format);
      return;
    }
    format = conversion;
    if (*format == 'c' || (*format == 's' && tv_random(2)))
      put_character(out);
    else if (*format == 's')
      tv_put_formatted(out, "%s");
    else
      tv_put_value(out, tv_random(2) ? 1 + tv_random(4) : tv_random(12));
    if (*format != 'c' && format[1] == '%' && format[2] != 'c')
      tv_put(out, " ", 1);
  }
}

/* Extends standard input if a read with FORMAT, or of a line if that is null, would reach its end.
 */
static void answer(const char *format) {
  if (!tv_execution.is_running || !tv_shared->answers_left || feof(stdin))
    return;
  size_t size;
  const char *text = tv_text_part(0, &size);
  size_t position = (size_t)tv_input_position();
  const int skips_spaces = format && !(format[0] == '%' && (format[1] == 'c' || format[1] == '['));
  while (skips_spaces && position < size && isspace((unsigned char)text[position]))
    position++;
  if (position != size)
    return;
  if (!format)
    format = tv_random(2) ? "%d" : "%s";
  struct piece out = {"", 0};
  /* An unusual answer may end the dialogue, so they become likelier towards its end. */
  (tv_random(1 + tv_shared->answers_left--) ? put_plausible : tv_put_formatted)(&out, format);
  tv_put(&out, "\n", 1);
  mark_initialized(&out, sizeof out);
  tv_replace_text(&tv_fields.text, (unsigned)size, 0, out.text, out.size);
  tv_text_part(0, &size);
  (void)!pwrite(0, text + position, size - position, (off_t)position);
  tv_shared->size = tv_pack_fields(&tv_fields, tv_shared->data, sizeof tv_shared->data);
}

/* The versions for C89, C99 and C23 differ in %as and in binary numbers. */
#define ASKS(version)                                                                         \
  int scan_##version(const char *, va_list) __asm__(#version "vscanf") __attribute__((weak)); \
  int __wrap_##version##scanf(const char *format, ...) {                                      \
    va_list into;                                                                             \
    va_start(into, format);                                                                   \
    if (tv_execution.is_running)                                                              \
      tv_shared->asks_questions = 1;                                                          \
    answer(format);                                                                           \
    const int count = scan_##version(format, into);                                           \
    va_end(into);                                                                             \
    return count;                                                                             \
  }
ASKS()
ASKS(__isoc99_)
ASKS(__isoc23_)

/* Weak, because a program without input is linked without --wrap. */
__attribute__((weak)) char *__real_fgets(char *, int, FILE *);
char *__wrap_fgets(char *into, int size, FILE *file) {
  if (file == stdin)
    answer(0);
  return __real_fgets(into, size, file);
}

void tv_continue_dialogue(struct fields *f) {
  if (!tv_execution.is_persistent)
    return;
  /* Often continue from an earlier line, since the later ones may be malformed. */
  unsigned size;
  if (tv_random(4) == 0)
    f->text.size = 0;
  else if (tv_random(2))
    tv_choose_range(&f->text, 1, &f->text.size, &size);
  const uint64_t limit = tv_next_comparison_limit();
  tv_shared->answers_left = 1 + tv_random(2u << tv_random(10));
  tv_execute_input(tv_shared->data, tv_pack_fields(f, tv_shared->data, sizeof tv_shared->data),
                   limit);
  tv_shared->answers_left = 0;
  tv_unpack_fields(f, tv_shared->data, tv_shared->size);
}
