/* SPDX-License-Identifier: Apache-2.0 */
/* A structure-aware mutator and a minimizer for the inputs of fuzz-input.h. */
#ifndef TRANSVER_MUTATE_H
#define TRANSVER_MUTATE_H

#include "fuzz-input.h"

size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t max);

/* The dictionary: the program's string literals and common separators. */
static const char *const words[] = {
#include TRANSVER_WORDS
    "a", "-", "--", "0", "\n", " ", ",", ":", "=", "/", "(", ")", ";", "."};
enum { WORD_COUNT = sizeof words / sizeof *words };

static uint64_t state;
static unsigned random_below(unsigned below) {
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
  switch (random_below(9)) {
  case 8:
    return limits[random_below(4)];
  case 0:
    return 0;
  case 1:
  case 2:
    return random_below(12);
  case 3:
    return special[random_below(SPECIAL_COUNT)];
  case 4:
  case 5:
    return special[random_below(CONSTANT_COUNT)];
  case 6:
    return random_below(1000);
  default:
    return (long long)random_below(1u << 31) - (1 << 30);
  }
}
static void put_value(struct words_out *out, long long value) {
  char digits[32];
  snprintf(digits, sizeof digits, "%lld", value);
  put(out, digits, strlen(digits));
}
static void put_number(struct words_out *out) {
  const long long value = any_number();
  put_value(out, random_below(8) || value == LLONG_MIN ? value : -value);
}

/* Appends SIZE copies of one letter. */
static void put_run(struct words_out *out, unsigned size) {
  char letter = (char)('a' + random_below(26));
  while (size--)
    put(out, &letter, 1);
}
/* Appends a word that is usually short. */
static void put_letters(struct words_out *out) {
  put_run(out, random_below(10) ? 1 + random_below(6) : 1 + random_below(200));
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
      const char *word = words[random_below(WORD_COUNT)];
      if (*format == 'c')
        put(out, word, 1);
      else if (random_below(2) && !strchr(word, '%'))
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
static void choose_range(const struct field *field, int by_line, unsigned *at, unsigned *size) {
  unsigned begin = field->size ? random_below(field->size) : 0, end = begin;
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
  unsigned i = random_below(changed.arguments + changed.variables + 2), at, size;
  const struct field *from =
      i < changed.arguments + changed.variables ? &changed.strings[i] : &changed.text;
  choose_range(from, 0, &at, &size);
  put(out, from->text + at, size);
}

/* Appends a number, a dictionary word or an option. */
static void put_word(struct words_out *out) {
  const char *word = words[random_below(WORD_COUNT)];
  switch (random_below(7)) {
  case 0:
  case 1:
    put_number(out);
    return;
  case 2:
    put_known(out);
    return;
  case 3: /* treat the word as a getopt() option string */
    if (isalnum((unsigned char)*word) && strlen(word) < 20) {
      char option[2] = {'-', word[random_below((unsigned)strlen(word))]};
      put(out, option, isalnum((unsigned char)option[1]) ? 2 : 1);
      return;
    }
  }
  if (word[0] && word[1] && strchr(word, '%'))
    put_formatted(out, word);
  else if (random_below(8) == 0)
    put_letters(out);
  else
    put(out, word, strlen(word));
}

/* Replaces SIZE bytes at offset AT with OTHER. */
static void replace(struct field *field, unsigned at, unsigned size, const char *other,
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
  if (count > 2 && random_below(count) > 1)
    return; /* prefer lines of short inputs, which more likely caused the new coverage */
  choose_range(field, 1, &at, &size);
  size -= size && field->text[at + size - 1] == '\n';
  if (!size || size > sizeof lines->text)
    return;
  for (unsigned i = 0; i < line_count; i++)
    if (lines[i].size == size && memcmp(lines[i].text, field->text + at, size) == 0)
      return;
  struct line *into = &lines[line_count < 256 ? line_count++ : random_below(256)];
  into->size = size;
  memcpy(into->text, field->text + at, size);
}

/* Inserts some of the lines collected from the corpus into FIELD: in place of its text, before one
 * of its lines, or at its end. */
static void add_lines(struct field *field) {
  const unsigned how = random_below(4);
  unsigned at = how ? field->size : 0, size;
  if (how == 0)
    field->size = 0;
  else if (how == 1)
    choose_range(field, 1, &at, &size);
  else if (at && field->text[at - 1] != '\n')
    replace(field, at++, 0, "\n", 1);
  for (unsigned count = 1 + random_below(how ? 4 : 12); count && at <= field->size; count--) {
    const struct line *line = &lines[random_below(line_count)];
    replace(field, at, 0, "\n", 1);
    replace(field, at, 0, line->text, line->size);
  }
}

/* The comparisons of the latest execution, either of texts or of integers. That execution has
 * usually run the input that is being mutated. */
static const struct tv_comparison *compared[TV_PLACES];

/* Fills `compared`, and returns its size. */
static unsigned collect_comparisons(int of_texts) {
  const struct tv_comparison_log *log = &shared->comparisons;
  unsigned count = 0;
  for (unsigned i = 0; i < log->count && i < TV_PLACES; i++)
    if ((tv_latest_comparison(log, i)->kind >= TV_WITH_STRING) == of_texts)
      compared[count++] = tv_latest_comparison(log, i);
  return count;
}

/* Replaces a string that the program compared with the value that it expected. Returns whether
 * anything changed. */
static int satisfy_comparison(struct fields *f) {
  const unsigned strings = f->arguments + f->variables, count = collect_comparisons(1);
  for (unsigned tries = count ? 20 : 0; tries; tries--) {
    const struct tv_comparison *c = compared[random_below(count)];
    const struct tv_operand *pair = shared->comparisons.texts[tv_place_of(c->code)];
    const unsigned side = c->kind == TV_WITH_STRING ? random_below(2) : 0;
    const struct tv_operand *seen = &pair[side], *wanted = &pair[!side];
    const unsigned which = random_below(strings + 1);
    struct field *field = which < strings ? &f->strings[which] : &f->text;
    const unsigned from = random_below(field->size + 1);
    const char *at = memmem(field->text + from, field->size - from, seen->bytes, seen->size);
    if (!at)
      at = memmem(field->text, field->size, seen->bytes, seen->size);
    /* An argument or a variable cannot contain a zero. */
    if (!at || !seen->size || (which < strings && memchr(wanted->bytes, 0, wanted->size)))
      continue;
    struct words_out out = {"", 0};
    char text[TV_MAX_OPERAND + 1] = "";
    memcpy(text, wanted->bytes, wanted->size);
    if (c->kind == TV_WANTS_SUFFIX)
      put(&out, at, seen->size);
    if (c->kind == TV_WANTS_NUMBER)
      put_number(&out);
    else if (c->kind == TV_WANTS_FORMAT)
      put_formatted(&out, text);
    else
      put(&out, text, wanted->size);
    if (c->kind == TV_WANTS_SUFFIX && random_below(2))
      put_word(&out);
    replace(field, (unsigned)(at - field->text), seen->size, out.text, out.size);
    return 1;
  }
  return 0;
}

/* Replaces the bytes of one operand of an integer comparison with those of the other. Returns
 * whether FIELD contains such an operand. */
static int satisfy_integer_comparison(struct field *field) {
  const unsigned count = collect_comparisons(0);
  for (unsigned tries = count < 256 ? count : 256; tries; tries--) {
    const struct tv_comparison *c = compared[random_below(count)];
    const int is_sampled = random_below(2);
    uint64_t operands[] = {is_sampled ? c->sampled_seen : c->seen,
                           is_sampled ? c->sampled_other : c->other};
    const uint64_t *cases = shared->comparisons.cases[tv_place_of(c->code)];
    if (c->kind == TV_WITH_CASES && cases && cases[0])
      operands[1] = cases[2 + random_below(cases[0])];
    if (operands[0] == operands[1])
      continue;
    const unsigned seen = c->kind == TV_WITH_VARIABLE ? random_below(2) : 0,
                   from = random_below(2) ? 0 : random_below(field->size + 1);
    unsigned size = 1;
    while (!tv_fits_in(operands[0], size) || !tv_fits_in(operands[1], size))
      size *= 2;
    char *at = memmem(field->text + from, field->size - from, &operands[seen], size);
    if (at) {
      memcpy(at, &operands[!seen], size);
      return 1;
    }
  }
  return 0;
}

/* Pads the last part of FIELD to about a size that may be that of a buffer or a record. */
static void pad_last_part(struct field *field) {
  static const int deviations[] = {0, 0, 0, -1, 1, 2};
  const char *separator = memrchr(field->text, PART, field->size);
  const unsigned begin = separator ? (unsigned)(separator - field->text) + 1 : 0;
  const long long size =
      random_below(2) ? 64 << random_below(8) : special[random_below(CONSTANT_COUNT)];
  if (size < 2 || size + 0ull + begin + 2 >= MAX_TEXT)
    return;
  const unsigned end = begin + (unsigned)size + deviations[random_below(6)];
  const unsigned period =
      field->size > begin && random_below(2) ? 1 + random_below(field->size - begin) : 0;
  const char filler = "a\0"[random_below(2)];
  for (; field->size < end; field->size++)
    field->text[field->size] = period ? field->text[field->size - period] : filler;
  field->text[field->size] = 0;
}

/* Mutates a string. IS_LONG: the string may have several words and lines. */
static void mutate_text(struct field *field, int is_long) {
  struct words_out out = {"", 0};
  unsigned at, size;
  choose_range(field, (int)random_below(2), &at, &size);
  if (is_long && line_count && random_below(5) == 0) {
    add_lines(field);
    return;
  }
  enum { BYTES, REPLACE, INSERT, DELETE, REPEAT, DELETE_LINES, ADD_WORDS };
  static const char weighted[] = {
      BYTES,  REPLACE,      REPLACE,      INSERT,    DELETE, /* only if long: */
      REPEAT, DELETE_LINES, DELETE_LINES, ADD_WORDS, ADD_WORDS, ADD_WORDS};
  switch (weighted[random_below(is_long ? sizeof weighted : 5)]) {
  case BYTES:
    field->size = (unsigned)LLVMFuzzerMutate((uint8_t *)field->text, field->size,
                                             is_long ? MAX_TEXT - 1 : 200);
    field->text[field->size] = 0;
    if (!is_long)
      field->size = (unsigned)strlen(field->text);
    return;
  case REPLACE: /* possibly with an overlong word */
    /* Replace a number with a nearby one. */
    if (size && isdigit((unsigned char)field->text[at]) && random_below(2))
      put_value(&out, strtoll(field->text + at, 0, 10) % INT_MAX + random_below(5) - 2);
    else if (random_below(6))
      put_word(&out);
    else
      put_run(&out, 1 + random_below(random_below(2) ? 40 : 255));
    replace(field, at, size, out.text, out.size);
    return;
  case INSERT:
    put_word(&out);
    replace(field, random_below(2) ? at : at + size, 0, out.text, out.size);
    return;
  case DELETE:
    replace(field, at, size, "", 0);
    return;
  case REPEAT:
    for (unsigned times = random_below(4) ? 1 : 1 + random_below(60); size && times; times--)
      replace(field, at, 0, field->text + at, size);
    return;
  case DELETE_LINES: { /* shorter inputs make later mutations more effective */
    const unsigned from = at, count = random_below(field->size - at + 1);
    const char *end = memchr(field->text + from + count, '\n', field->size - from - count);
    replace(field, from, end ? (unsigned)(end - field->text) + 1 - from : field->size - from, "",
            0);
    return;
  }
  case ADD_WORDS:
    for (unsigned count = 1 + random_below(3); count; count--) {
      put_word(&out);
      put(&out, &" \n\n"[random_below(3)], 1);
    }
    replace(field, random_below(3) ? field->size : at, 0, out.text, out.size);
  }
}

/* Mutates the bytes that supply nondeterministic values. The byte 1 decodes to true, and usually
 * exactly one choice should be true. */
static void mutate_choices(struct field *choices) {
  unsigned kind = random_below(4);
  if (kind > 1) {
    choices->size =
        (unsigned)LLVMFuzzerMutate((uint8_t *)choices->text, choices->size, MAX_CHOICES);
    return;
  }
  choices->size = 1 + random_below(random_below(2) ? 3 : 30);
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
  if (f->arguments < MAX_STRINGS)
    set_field(&f->strings[f->arguments++], text, size);
}

/* Generates a new command line of options, option arguments, words and numbers. */
static void new_arguments(struct fields *f) {
  unsigned argument_count = random_below(6);
  const char *options = 0;
  for (unsigned i = 0, from = random_below(WORD_COUNT); i < WORD_COUNT; i++)
    if (is_option_list(words[(from + i) % WORD_COUNT]))
      options = words[(from + i) % WORD_COUNT];
  f->variables = f->arguments = 0;
  while (f->arguments < argument_count) {
    struct words_out out = {"", 0};
    if (options && random_below(2) == 0) {
      const char *option = options + random_below((unsigned)strlen(options));
      while (*option == ':' && option > options)
        option--;
      char text[2] = {'-', *option};
      add_argument(f, text, 2);
      if (option[1] != ':')
        continue;
    }
    if (random_below(2))
      put_number(&out);
    else
      put_word(&out);
    add_argument(f, out.text, out.size);
  }
}

static void remove_argument(struct fields *f, unsigned at) {
  unsigned following = f->arguments + f->variables - at - 1;
  memmove(&f->strings[at], &f->strings[at + 1], following * sizeof *f->strings);
  f->arguments--;
}

static void mutate(struct fields *f) {
#ifdef TRANSVER_TASK
  if (random_below(4)) {
    f->choices.size =
        (unsigned)mutate_values((unsigned char *)f->choices.text, f->choices.size, MAX_CHOICES);
    return;
  }
#endif
  if (shared->wants_choices && random_below(3) == 0) {
    mutate_choices(&f->choices);
    return;
  }
  if (random_below(3) == 0 && satisfy_comparison(f))
    return;
  unsigned strings = f->arguments + f->variables;
  /* Each mutation has the numbers up to the next one's. */
  enum { TEXT, STRING = 7, INSERT = 11, REMOVE = 13, MISSING, VARIABLE, NEW_ARGUMENTS, END = 18 };
  unsigned which = random_below(END);
#ifdef TRANSVER_NO_ARGUMENTS
  if (which != MISSING && which != VARIABLE && which >= INSERT)
    which = TEXT;
#endif
  /* Other arguments would probably keep the program from reading its input. */
  if (shared->has_read && random_below(4))
    which = TEXT;
  if (which == VARIABLE && !shared->wants_variables)
    which = MISSING;
  if (which < STRING && shared->uses_files && random_below(16) == 0) {
    replace(&f->text, random_below(2) ? f->text.size : 0, 0, (char[]){PART}, 1);
  } else if (which < STRING) {
    mutate_text(&f->text, 1);
  } else if (which < INSERT && strings) {
    mutate_text(&f->strings[random_below(strings)], 0);
  } else if (which < REMOVE && f->arguments < MAX_STRINGS) {
    unsigned at = random_below(f->arguments + 1);
    struct words_out out = {"", 0};
    put_word(&out);
    memmove(&f->strings[at + 1], &f->strings[at], (strings - at) * sizeof *f->strings);
    set_field(&f->strings[at], out.text, out.size);
    f->arguments++;
  } else if (which == REMOVE && f->arguments) {
    remove_argument(f, random_below(f->arguments));
  } else if (which >= NEW_ARGUMENTS) {
    new_arguments(f);
  } else if (which == MISSING && random_below(4) == 0) {
    f->are_missing = !f->are_missing;
  } else if (which == VARIABLE && f->variables < MAX_VARIABLES) {
    struct words_out out = {"", 0};
    put_letters(&out);
    set_field(&f->strings[strings], out.text, out.size);
    f->variables++;
  } else {
    mutate_text(&f->text, 1);
  }
}

/* Runs the program on F, and answers the questions that remain at its end (fuzz-dialogue.h). */
static void continue_dialogue(struct fields *f);
/* Returns the size beyond which ordinary mutations should not grow an input. */
static size_t usual_size_limit(void);

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max, unsigned seed) {
  enum { TRIES = 4, DIALOGUE_PERIOD = 6, PADDING_PERIOD = 64 };
  state = seed * 0x9e3779b97f4a7c15u + 1;
  for (int tries = TRIES; tries; tries--) {
    size_t limit = size < usual_size_limit() ? usual_size_limit() : size + 16;
    unpack(&changed, data, size);
    learn_line(&changed.text);
    if (shared->asks_questions && random_below(DIALOGUE_PERIOD) == 0) {
      continue_dialogue(&changed);
      limit = max;
    } else if ((shared->has_read || shared->uses_files) && random_below(PADDING_PERIOD) == 0) {
      pad_last_part(&changed.text);
      limit = max;
    } else if (random_below(8) || !satisfy_integer_comparison(&changed.text)) {
      /* Not after satisfying a comparison, which may be that of a checksum. */
      for (unsigned times = 1 + random_below(3); times; times--)
        mutate(&changed);
    }
#if defined TRANSVER_ENDS && !defined TRANSVER_TASK
    /* A saved state slows every iteration down, and most infinite loops are found without one. */
    if (random_below(8))
      changed.choices.size = 0;
#endif
    const size_t packed = pack(&changed, data, limit < max ? limit : max);
    if (packed)
      return packed;
  }
  return size;
}

/*===-- Minimization -------------------------------------------------------===*/

/* Shrinks the input while FAILS still holds, for at most 600 executions or MILLISECONDS. */
static void minimize(const unsigned char *data, size_t size, long milliseconds,
                     int (*fails)(const unsigned char *, size_t)) {
  static struct fields best, other;
  static unsigned char packed[1 << 16];
  unsigned left = 600;
  const long long end = current_milliseconds() + milliseconds;
  unpack(&best, data, size);
#define TRY(change)                                                             \
  (left && current_milliseconds() <= end && (other = best, (change), --left) && \
   (size = pack(&other, packed, sizeof packed)) && fails(packed, size) && (best = other, 1))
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
