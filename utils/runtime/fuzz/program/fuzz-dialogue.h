/* SPDX-License-Identifier: Apache-2.0 */
/* Support for interactive programs. Part of fuzz.c.
 *
 * A menu or a game may ask dozens of questions before it does anything new, and one malformed
 * answer makes scanf() fail forever. Coverage gives no guidance there. One mutation therefore runs
 * the program, and whenever scanf() or fgets() would reach the end of standard input, appends an
 * answer that fits the call. The result is an ordinary input. */
#ifndef TRANSVER_FUZZ_DIALOGUE_H
#define TRANSVER_FUZZ_DIALOGUE_H

/* Appends a character, preferably one that the program mentions. */
static void put_character(struct words_out *out) {
  for (unsigned tries = random_below(4) ? WORD_COUNT : 0; tries; tries--) {
    const char *word = words[random_below(WORD_COUNT)];
    if (isgraph((unsigned char)word[0]) && !word[1])
      return put(out, word, 1);
  }
  put(out, (char[]){(char)("aA1"[random_below(3)] + random_below(9))}, 1);
}

/* Appends an answer for the scanf() format FORMAT that the program is likely to accept. */
static void put_plausible(struct words_out *out, const char *format) {
  for (; *format; format++) {
    if (*format != '%') {
      put(out, format, 1);
      continue;
    }
    const char *conversion = format + 1 + strspn(format + 1, "*0123456789lhjztLq");
    if (!isalpha((unsigned char)*conversion))
      return put_formatted(out, format);
    format = conversion;
    if (*format == 'c' || (*format == 's' && random_below(2)))
      put_character(out);
    else if (*format == 's')
      put_formatted(out, "%s");
    else
      put_value(out, random_below(2) ? 1 + random_below(4) : random_below(12));
    if (*format != 'c' && format[1] == '%' && format[2] != 'c')
      put(out, " ", 1);
  }
}

/* Extends standard input if a read with FORMAT, or of a line if that is null, would reach its end.
 */
static void answer(const char *format) {
  if (!is_executing || !shared->answers_left || feof(stdin))
    return;
  size_t size;
  const char *text = part(0, &size);
  size_t position = (size_t)input_position();
  const int skips_spaces = format && !(format[0] == '%' && (format[1] == 'c' || format[1] == '['));
  while (skips_spaces && position < size && isspace((unsigned char)text[position]))
    position++;
  if (position != size)
    return;
  if (!format)
    format = random_below(2) ? "%d" : "%s";
  struct words_out out = {"", 0};
  /* An unusual answer may end the dialogue, so they become likelier towards its end. */
  (random_below(1 + shared->answers_left--) ? put_plausible : put_formatted)(&out, format);
  put(&out, "\n", 1);
  replace(&now.text, (unsigned)size, 0, out.text, out.size);
  part(0, &size);
  pwrite(0, text + position, size - position, (off_t)position);
  shared->size = pack(&now, shared->data, sizeof shared->data);
}

/* The versions for C89, C99 and C23 differ in %as and in binary numbers. */
#define ASKS(version)                                                                         \
  int scan_##version(const char *, va_list) __asm__(#version "vscanf") __attribute__((weak)); \
  int __wrap_##version##scanf(const char *format, ...) {                                      \
    va_list into;                                                                             \
    va_start(into, format);                                                                   \
    if (is_executing)                                                                         \
      shared->asks_questions = 1;                                                             \
    answer(format);                                                                           \
    const int count = scan_##version(format, into);                                           \
    va_end(into);                                                                             \
    return count;                                                                             \
  }
ASKS()
ASKS(__isoc99_)
ASKS(__isoc23_)

char *__real_fgets(char *, int, FILE *);
char *__wrap_fgets(char *into, int size, FILE *file) {
  if (file == stdin)
    answer(0);
  return __real_fgets(into, size, file);
}

static void continue_dialogue(struct fields *f) {
  if (!is_persistent)
    return;
  /* Often continue from an earlier line, since the later ones may be malformed. */
  unsigned size;
  if (random_below(4) == 0)
    f->text.size = 0;
  else if (random_below(2))
    choose_range(&f->text, 1, &f->text.size, &size);
  const unsigned long long limit = comparison_limit();
  shared->answers_left = 1 + random_below(2u << random_below(10));
  execute(shared->data, pack(f, shared->data, sizeof shared->data), limit);
  shared->answers_left = 0;
  unpack(f, shared->data, shared->size);
}

/* Abandons the execution, unless it still consumes its input. */
static void at_comparison_limit(void) {
  enum { MAX_BEFORE_READING = 50000 };
  size_t size;
  part(0, &size);
  const long position = input_position();
  const int may_read = shared->reads && !requested.files && !position && size &&
                       tv_comparison_total < MAX_BEFORE_READING;
  const int is_stuck = position <= checked_position && !may_read;
#ifdef TRANSVER_ENDS
  if (is_stuck && start_hang_check())
    return;
#endif
  if (!tv_comparison_limit || is_stuck)
    give_up();
  checked_position = position;
  tv_comparison_limit += tv_comparison_limit / 4 + 500;
}

#endif
