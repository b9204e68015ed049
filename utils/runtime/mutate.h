/* A structure-aware mutator and a minimizer for the inputs of fuzz-input.h. */
#ifndef TRANSVER_MUTATE_H
#define TRANSVER_MUTATE_H

#include "given.h"

size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t most);

/* The dictionary: the program's string literals and common separators. */
static const char *const words[] = {
#include TRANSVER_WORDS
    "a", "-", "--", "0", "\n", " ", ",", ":", "=", "/", "(", ")", ";", "."};
enum { WORD_COUNT = sizeof words / sizeof *words };

static uint64_t state;
static unsigned draw(unsigned below) {
  state ^= state << 13;
  state ^= state >> 7;
  state ^= state << 17;
  return (unsigned)((state >> 16) % below);
}

struct words_out {
  char text[256];
  unsigned size;
};
static void put(struct words_out *out, const char *text, size_t size) {
  if (size > sizeof out->text - 1 - out->size)
    size = sizeof out->text - 1 - out->size;
  memcpy(out->text + out->size, text, size);
  out->text[out->size += (unsigned)size] = 0;
}

/* Favors the program's constants, which include most of the limits that it checks. */
static long long any_number(void) {
  static const long long limits[] = {INT_MAX, INT_MIN, INT_MAX - 10, LLONG_MAX};
  switch (draw(9)) {
  case 8:
    return limits[draw(4)];
  case 0:
    return 0;
  case 1:
  case 2:
    return draw(12);
  case 3:
    return special[draw(SPECIAL_COUNT)];
  case 4:
  case 5:
    return special[draw(CONSTANT_COUNT)];
  case 6:
    return draw(1000);
  default:
    return (long long)draw(1u << 31) - (1 << 30);
  }
}
static void put_value(struct words_out *out, long long value) {
  char digits[32];
  snprintf(digits, sizeof digits, "%lld", value);
  put(out, digits, strlen(digits));
}
static void put_number(struct words_out *out) {
  const long long value = any_number();
  put_value(out, draw(8) || value == LLONG_MIN ? value : -value);
}

/* Appends SIZE copies of one letter. */
static void put_run(struct words_out *out, unsigned size) {
  char letter = (char)('a' + draw(26));
  while (size--)
    put(out, &letter, 1);
}
/* Appends a word that is usually short. */
static void put_letters(struct words_out *out) {
  put_run(out, draw(10) ? 1 + draw(6) : 1 + draw(200));
}

/* Appends text that matches the scanf() format FORMAT. */
static void put_formatted(struct words_out *out, const char *format) {
  for (; *format; format++) {
    if (*format != '%') {
      put(out, format, 1);
      continue;
    }
    format += 1 + strspn(format + 1, "*0123456789.lhjztLq-+ #'");
    if (*format == '[') {
      format += format[1] == ']' || (format[1] == '^' && format[2] == ']');
      format = strchr(format + 1, ']') ? strchr(format + 1, ']') : "]";
      put_letters(out);
    } else if (*format == 's' || *format == 'c') {
      const char *word = words[draw(WORD_COUNT)];
      if (*format == 'c')
        put(out, word, 1);
      else if (draw(2) && !strchr(word, '%'))
        put(out, word, strlen(word));
      else
        put_letters(out);
    } else if (*format == '%') {
      put(out, "%", 1);
    } else if (*format) {
      put_number(out);
    } else {
      return;
    }
  }
}

/* Chooses a random word of FIELD, or a line if BY_LINE. */
static void choose_range(const struct field *field, int by_line, unsigned *at,
                         unsigned *size) {
  unsigned begin = field->size ? draw(field->size) : 0, end = begin;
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

/* The input that is being mutated. */
static struct fields changed;

/* Appends a word from elsewhere in the input, since programs often look up names that they read
 * earlier. */
static void put_known(struct words_out *out) {
  unsigned i = draw(changed.arguments + changed.variables + 2), at, size;
  const struct field *from = i < changed.arguments + changed.variables
                                 ? &changed.strings[i]
                                 : &changed.text;
  choose_range(from, 0, &at, &size);
  put(out, from->text + at, size);
}

/* Appends a number, a dictionary word or an option. */
static void put_word(struct words_out *out) {
  const char *word = words[draw(WORD_COUNT)];
  switch (draw(7)) {
  case 0:
  case 1:
    put_number(out);
    return;
  case 2:
    put_known(out);
    return;
  case 3: /* treat the word as a getopt() option string */
    if (isalnum((unsigned char)*word) && strlen(word) < 20) {
      char option[2] = {'-', word[draw((unsigned)strlen(word))]};
      put(out, option, isalnum((unsigned char)option[1]) ? 2 : 1);
      return;
    }
  }
  if (word[0] && word[1] && strchr(word, '%'))
    put_formatted(out, word);
  else if (draw(8) == 0)
    put_letters(out);
  else
    put(out, word, strlen(word));
}

/* Replaces SIZE bytes at offset AT with OTHER. */
static void replace(struct field *field, unsigned at, unsigned size,
                    const char *other, unsigned other_size) {
  static char copy[MOST_TEXT];
  if (field->size - size + other_size >= MOST_TEXT)
    return;
  memcpy(copy, other, other_size); /* OTHER may point into the field */
  memmove(field->text + at + other_size, field->text + at + size,
          field->size - at - size);
  memcpy(field->text + at, copy, other_size);
  field->size += other_size - size;
  field->text[field->size] = 0;
}

/* Lines from the corpus. They are likely to be commands that the program accepts. */
static struct line {
  unsigned size;
  char text[120];
} lines[256];
static unsigned line_count;

static void learn_line(const struct field *field) {
  unsigned at, size, count = 0;
  for (unsigned i = 0; i < field->size; i++)
    count += field->text[i] == '\n';
  if (count > 2 && draw(count) > 1)
    return; /* a line of a short input more likely caused its coverage */
  choose_range(field, 1, &at, &size);
  size -= size && field->text[at + size - 1] == '\n';
  if (!size || size > sizeof lines->text)
    return;
  for (unsigned i = 0; i < line_count; i++)
    if (lines[i].size == size && memcmp(lines[i].text, field->text + at, size) == 0)
      return;
  struct line *into = &lines[line_count < 256 ? line_count++ : draw(256)];
  into->size = size;
  memcpy(into->text, field->text + at, size);
}

/* Inserts some of these lines: instead of the text, before a line, or at the end. */
static void add_lines(struct field *field) {
  const unsigned how = draw(4);
  unsigned at = how ? field->size : 0, size;
  if (how == 0)
    field->size = 0;
  else if (how == 1)
    choose_range(field, 1, &at, &size);
  else if (at && field->text[at - 1] != '\n')
    replace(field, at++, 0, "\n", 1);
  for (unsigned count = 1 + draw(how ? 4 : 12); count && at <= field->size; count--) {
    const struct line *line = &lines[draw(line_count)];
    replace(field, at, 0, "\n", 1);
    replace(field, at, 0, line->text, line->size);
  }
}

/* Replaces a string that the program compared with the value that it expected (compare-log.h).
 * Returns whether anything changed. */
static int grant(struct fields *f) {
#ifndef TRANSVER_WATCHED
  const struct wanted *all = &shared->wanted;
  const unsigned strings = f->arguments + f->variables;
  for (unsigned tries = all->count ? 20 : 0; tries; tries--) {
    /* The input being mutated is often the one that ran last, so prefer its entries. */
    const unsigned last = all->in_run < LAST_WANTED ? all->in_run : LAST_WANTED;
    const struct want *want =
        &all->all[last && tries % 2 ? all->last[draw(last)] : all->taken[draw(all->count)]];
    const unsigned which = draw(strings + 1);
    struct field *field = which < strings ? &f->strings[which] : &f->text;
    const unsigned from = draw(field->size + 1);
    const char *at = memmem(field->text + from, field->size - from, want->seen, want->seen_size);
    if (!at)
      at = memmem(field->text, field->size, want->seen, want->seen_size);
    if (!at)
      continue;
    struct words_out out = {"", 0};
    char format[MOST_WANTED_TEXT + 1] = "";
    memcpy(format, want->text, want->text_size);
    if (want->kind == WANTS_MORE)
      put(&out, want->seen, want->seen_size);
    if (want->kind == WANTS_NUMBER)
      put_number(&out);
    else if (want->kind == WANTS_FORMAT)
      put_formatted(&out, format);
    else
      put(&out, want->text, want->text_size);
    if (want->kind == WANTS_MORE && draw(2))
      put_word(&out);
    replace(field, (unsigned)(at - field->text), want->seen_size, out.text, out.size);
    return 1;
  }
#endif
  return 0;
}

/* Mutates a text field. IS_LONG: the field may have several words and lines. */
static void mutate_text(struct field *field, int is_long) {
  struct words_out out = {"", 0};
  unsigned at, size;
  choose_range(field, (int)draw(2), &at, &size);
  if (is_long && line_count && draw(5) == 0) {
    add_lines(field);
    return;
  }
  switch (draw(is_long ? 11 : 5)) {
  case 0: /* libFuzzer's byte mutations */
    field->size = (unsigned)LLVMFuzzerMutate(
        (uint8_t *)field->text, field->size, is_long ? MOST_TEXT - 1 : 200);
    field->text[field->size] = 0;
    if (!is_long)
      field->size = (unsigned)strlen(field->text);
    return;
  case 1:
  case 2: /* replace it with another word, or with an overlong one */
    if (size && isdigit((unsigned char)field->text[at]) && draw(2)) /* a nearby number */
      put_value(&out, strtoll(field->text + at, 0, 10) % INT_MAX + draw(5) - 2);
    else if (draw(6))
      put_word(&out);
    else
      put_run(&out, 1 + draw(draw(2) ? 40 : 255));
    replace(field, at, size, out.text, out.size);
    return;
  case 3: /* insert a word before or after it */
    put_word(&out);
    replace(field, draw(2) ? at : at + size, 0, out.text, out.size);
    return;
  case 4: /* delete it */
    replace(field, at, size, "", 0);
    return;
  case 5: /* repeat it */
    for (unsigned times = draw(4) ? 1 : 1 + draw(60); size && times; times--)
      replace(field, at, 0, field->text + at, size);
    return;
  case 6:
  case 7: { /* delete lines; shorter inputs make later mutations more effective */
    const unsigned from = at, count = draw(field->size - at + 1);
    const char *end = memchr(field->text + from + count, '\n', field->size - from - count);
    replace(field, from, end ? (unsigned)(end - field->text) + 1 - from : field->size - from, "", 0);
    return;
  }
  default: /* add words */
    for (unsigned count = 1 + draw(3); count; count--) {
      put_word(&out);
      put(&out, &" \n\n"[draw(3)], 1);
    }
    replace(field, draw(3) ? field->size : at, 0, out.text, out.size);
  }
}

/* The byte 1 decodes to true. Usually exactly one choice should be true. */
static void mutate_choices(struct field *choices) {
  unsigned kind = draw(4);
  if (kind > 1) {
    choices->size = (unsigned)LLVMFuzzerMutate((uint8_t *)choices->text,
                                               choices->size, MOST_CHOICES);
    return;
  }
  choices->size = 1 + draw(draw(2) ? 3 : 30);
  memset(choices->text, (int)kind, choices->size);
  choices->text[choices->size - 1] = 1;
}

/* Returns whether WORD looks like a getopt() option string. */
static int is_option_list(const char *word) {
  size_t length = strspn(word, ":abcdefghijklmnopqrstuvwxyz"
                               "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789");
  return length > 1 && length < 40 && !word[length] && strchr(word, ':');
}

static void add_argument(struct fields *f, const char *text, size_t size) {
  if (f->arguments < MOST_STRINGS)
    set_field(&f->strings[f->arguments++], text, size);
}

/* Generates a new command line of options, option arguments, words and numbers. */
static void new_arguments(struct fields *f) {
  unsigned wanted = draw(6);
  const char *options = 0;
  for (unsigned i = 0, from = draw(WORD_COUNT); i < WORD_COUNT; i++)
    if (is_option_list(words[(from + i) % WORD_COUNT]))
      options = words[(from + i) % WORD_COUNT];
  f->variables = f->arguments = 0;
  while (f->arguments < wanted) {
    struct words_out out = {"", 0};
    if (options && draw(2) == 0) {
      const char *option = options + draw((unsigned)strlen(options));
      while (*option == ':' && option > options)
        option--;
      char text[2] = {'-', *option};
      add_argument(f, text, 2);
      if (option[1] != ':')
        continue;
    }
    if (draw(2))
      put_number(&out);
    else
      put_word(&out);
    add_argument(f, out.text, out.size);
  }
}

static void remove_argument(struct fields *f, unsigned at) {
  unsigned behind = f->arguments + f->variables - at - 1;
  memmove(&f->strings[at], &f->strings[at + 1], behind * sizeof *f->strings);
  f->arguments--;
}

static void mutate(struct fields *f) {
  if (shared->wants_choices && draw(3) == 0) {
    mutate_choices(&f->choices);
    return;
  }
  if (draw(3) == 0 && grant(f))
    return;
  unsigned strings = f->arguments + f->variables;
  unsigned which = draw(18);
  if (which == 15 && !shared->wants_variables)
    which = 14;
  if (which < 7) {
    mutate_text(&f->text, 1);
  } else if (which < 11 && strings) {
    mutate_text(&f->strings[draw(strings)], 0);
  } else if (which < 13 && f->arguments < MOST_STRINGS) {
    unsigned at = draw(f->arguments + 1);
    struct words_out out = {"", 0};
    put_word(&out);
    memmove(&f->strings[at + 1], &f->strings[at],
            (strings - at) * sizeof *f->strings);
    set_field(&f->strings[at], out.text, out.size);
    f->arguments++;
  } else if (which == 13 && f->arguments) {
    remove_argument(f, draw(f->arguments));
  } else if (which > 15) {
    new_arguments(f);
  } else if (which == 14 && draw(4) == 0) {
    f->are_missing = !f->are_missing;
  } else if (which == 15 && f->variables < MOST_VARIABLES) {
    struct words_out out = {"", 0};
    put_letters(&out);
    set_field(&f->strings[strings], out.text, out.size);
    f->variables++;
  } else {
    mutate_text(&f->text, 1);
  }
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t most,
                               unsigned seed) {
  state = seed * 0x9e3779b97f4a7c15u + 1;
  unpack(&changed, data, size);
  learn_line(&changed.text);
  for (unsigned times = 1 + draw(3); times; times--)
    mutate(&changed);
  size_t packed = pack(&changed, data, most);
  return packed ? packed : size;
}

/*===-- Minimization -------------------------------------------------------===*/

/* Shrinks the input while FAILS still holds, for at most 600 executions or about two seconds. */
static void minimize(const unsigned char *data, size_t size,
                     int (*fails)(const unsigned char *, size_t)) {
  static struct fields best, other;
  static unsigned char packed[1 << 16];
  unsigned left = 600;
  const time_t end = time(0) + 2;
  unpack(&best, data, size);
#define TRY(change)                                                            \
  (left && time(0) <= end && (other = best, (change), --left) &&                                 \
   (size = pack(&other, packed, sizeof packed)) && fails(packed, size) &&      \
   (best = other, 1))
  for (unsigned i = best.arguments; i-- > 0;)
    TRY(remove_argument(&other, i));
  while (best.variables && TRY(other.variables--))
    ;
  if (best.are_missing)
    TRY(other.are_missing = 0);
  for (unsigned i = 0; i <= best.arguments + best.variables; i++) {
    struct field *from = i ? &best.strings[i - 1] : &best.text;
    struct field *to = i ? &other.strings[i - 1] : &other.text;
    for (unsigned step = from->size; step; step /= 2)
      for (unsigned at = 0; at < from->size;) {
        unsigned length = from->size - at < step ? from->size - at : step;
        if (!TRY(replace(to, at, length, "", 0)))
          at += step;
        if (!left)
          break;
      }
    for (unsigned at = 0; at < from->size; at++)
      if (!isprint((unsigned char)from->text[at]) && from->text[at] != '\n')
        TRY(to->text[at] = 'a');
  }
#undef TRY
}

#endif
