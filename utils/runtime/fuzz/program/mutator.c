/* SPDX-License-Identifier: Apache-2.0 */
#include "mutator.h"
#include "dialogue.h"
#include "program.h"
#include "progress.h"
#include "text.h"
#include "values.h"
#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t max);

/* The input that is being mutated. */
static struct fields changed;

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
  if (count > 2 && tv_random(count) > 1)
    return; /* prefer lines of short inputs, which more likely caused the new coverage */
  tv_choose_range(field, 1, &at, &size);
  size -= size && field->text[at + size - 1] == '\n';
  if (!size || size > sizeof lines->text)
    return;
  for (unsigned i = 0; i < line_count; i++)
    if (lines[i].size == size && memcmp(lines[i].text, field->text + at, size) == 0)
      return;
  struct line *into = &lines[line_count < 256 ? line_count++ : tv_random(256)];
  into->size = size;
  memcpy(into->text, field->text + at, size);
}

/* Inserts some of the lines collected from the corpus into FIELD: in place of its text, before one
 * of its lines, or at its end. */
static void add_lines(struct field *field) {
  const unsigned how = tv_random(4);
  unsigned at = how ? field->size : 0, size;
  if (how == 0)
    field->size = 0;
  else if (how == 1)
    tv_choose_range(field, 1, &at, &size);
  else if (at && field->text[at - 1] != '\n')
    tv_replace_text(field, at++, 0, "\n", 1);
  for (unsigned count = 1 + tv_random(how ? 4 : 12); count && at <= field->size; count--) {
    const struct line *line = &lines[tv_random(line_count)];
    tv_replace_text(field, at, 0, "\n", 1);
    tv_replace_text(field, at, 0, line->text, line->size);
  }
}

/* The comparisons of the latest execution, either of texts or of integers. That execution has
 * usually run the input that is being mutated. */
static const struct tv_comparison *compared[TV_PLACES];

/* Fills `compared`, and returns its size. */
static unsigned collect_comparisons(int of_texts) {
  const struct tv_comparison_log *log = &tv_shared->comparisons;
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
    const struct tv_comparison *c = compared[tv_random(count)];
    const struct tv_operand *pair = tv_shared->comparisons.texts[tv_place_of(c->code)];
    const unsigned side = c->kind == TV_WITH_STRING ? tv_random(2) : 0;
    const struct tv_operand *seen = &pair[side], *wanted = &pair[!side];
    const unsigned which = tv_random(strings + 1);
    struct field *field = which < strings ? &f->strings[which] : &f->text;
    struct tv_substitution s = {.data = field->text, field->size, tv_random(field->size + 1)};
    /* An argument or a variable cannot contain a zero. */
    if (!tv_substitute_text(&s, *seen, *wanted) ||
        (which < strings && memchr(wanted->bytes, 0, wanted->size)))
      continue;
    struct piece out = {"", 0};
    char text[TV_MAX_OPERAND + 1] = "";
    memcpy(text, wanted->bytes, wanted->size);
    if (c->kind == TV_WANTS_SUFFIX)
      tv_put(&out, field->text + s.at, s.old_size);
    if (c->kind == TV_WANTS_NUMBER)
      tv_put_number(&out);
    else if (c->kind == TV_WANTS_FORMAT)
      tv_put_formatted(&out, text);
    else
      tv_put(&out, text, wanted->size);
    if (c->kind == TV_WANTS_SUFFIX && tv_random(2))
      tv_put_word(&out, &changed);
    tv_replace_text(field, s.at, s.old_size, out.text, out.size);
    return 1;
  }
  return 0;
}

/* Replaces one operand of an integer comparison with the other. Returns whether
 * FIELD contains such an operand. */
static int satisfy_integer_comparison(struct field *field) {
  const unsigned count = collect_comparisons(0);
  for (unsigned tries = count < 256 ? count : 256; tries; tries--) {
    const struct tv_comparison c =
        tv_choose_operands(&tv_shared->comparisons, *compared[tv_random(count)]);
    struct tv_substitution s = {
        .data = field->text, field->size, tv_random(2) ? 0 : tv_random(field->size + 1)};
    if (c.seen != c.other && tv_substitute_integer(&s, c.seen, c.other, 0)) {
      tv_replace_text(field, s.at, s.old_size, (const char *)s.text.bytes, s.text.size);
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
      tv_random(2) ? 64 << tv_random(8) : tv_fuzzed.numbers[tv_random(tv_fuzzed.constant_count)];
  if (size < 2 || size + 0ull + begin + 2 >= MAX_TEXT)
    return;
  const unsigned end = begin + (unsigned)size + deviations[tv_random(6)];
  const unsigned period =
      field->size > begin && tv_random(2) ? 1 + tv_random(field->size - begin) : 0;
  const char filler = "a\0"[tv_random(2)];
  for (; field->size < end; field->size++)
    field->text[field->size] = period ? field->text[field->size - period] : filler;
  field->text[field->size] = 0;
}

/* Mutates a string. IS_LONG: the string may have several words and lines. */
static void mutate_text(struct field *field, int is_long) {
  struct piece out = {"", 0};
  unsigned at, size;
  tv_choose_range(field, (int)tv_random(2), &at, &size);
  if (is_long && line_count && tv_random(5) == 0) {
    add_lines(field);
    return;
  }
  enum { BYTES, REPLACE, INSERT, DELETE, REPEAT, DELETE_LINES, ADD_WORDS };
  static const char weighted[] = {
      BYTES,  REPLACE,      REPLACE,      INSERT,    DELETE, /* only if long: */
      REPEAT, DELETE_LINES, DELETE_LINES, ADD_WORDS, ADD_WORDS, ADD_WORDS};
  switch (weighted[tv_random(is_long ? sizeof weighted : 5)]) {
  case BYTES:
    field->size = (unsigned)LLVMFuzzerMutate((uint8_t *)field->text, field->size,
                                             is_long ? MAX_TEXT - 1 : 200);
    field->text[field->size] = 0;
    if (!is_long)
      field->size = (unsigned)strlen(field->text);
    return;
  case REPLACE: /* possibly with an overlong word */
    /* Replace a number with a nearby one. */
    if (size && isdigit((unsigned char)field->text[at]) && tv_random(2))
      tv_put_value(&out, strtoll(field->text + at, 0, 10) % INT_MAX + tv_random(5) - 2);
    else if (tv_random(6))
      tv_put_word(&out, &changed);
    else
      tv_put_run(&out, 1 + tv_random(tv_random(2) ? 40 : 255));
    tv_replace_text(field, at, size, out.text, out.size);
    return;
  case INSERT:
    tv_put_word(&out, &changed);
    tv_replace_text(field, tv_random(2) ? at : at + size, 0, out.text, out.size);
    return;
  case DELETE:
    tv_replace_text(field, at, size, "", 0);
    return;
  case REPEAT:
    for (unsigned times = tv_random(4) ? 1 : 1 + tv_random(60); size && times; times--)
      tv_replace_text(field, at, 0, field->text + at, size);
    return;
  case DELETE_LINES: { /* shorter inputs make later mutations more effective */
    const unsigned from = at, count = tv_random(field->size - at + 1);
    const char *end = memchr(field->text + from + count, '\n', field->size - from - count);
    tv_replace_text(field, from,
                    end ? (unsigned)(end - field->text) + 1 - from : field->size - from, "", 0);
    return;
  }
  case ADD_WORDS:
    for (unsigned count = 1 + tv_random(3); count; count--) {
      tv_put_word(&out, &changed);
      tv_put(&out, &" \n\n"[tv_random(3)], 1);
    }
    tv_replace_text(field, tv_random(3) ? field->size : at, 0, out.text, out.size);
  }
}

/* Mutates the values of a verification task. */
static size_t mutate_values(unsigned char *data, size_t size, size_t capacity) {
  enum { MAX_CHOSEN = 8 };
  if (size && tv_random(2))
    return LLVMFuzzerMutate(data, size, capacity);
  unsigned char chosen[MAX_CHOSEN];
  const unsigned count = tv_random(MAX_CHOSEN), has_constants = tv_random(2);
  const unsigned least = tv_random(2), range = 2 + tv_random(tv_random(4) ? 5 : SMALL_COUNT - 2);
  for (unsigned i = 0; i < count; i++)
    if (!has_constants)
      chosen[i] = FIRST_SMALL + least + tv_random(range);
    else if (tv_random(2)) /* a byte that is true as a Boolean */
      chosen[i] = 1 + 8 * tv_random(24);
    else
      chosen[i] = size && tv_random(2) ? data[tv_random(size)] : tv_random(tv_fuzzed.number_count);
  size = tv_random(size + 1);
  for (unsigned more = 1u << tv_random(tv_random(4) ? 7 : 11); more-- && size < capacity;)
    data[size++] = count ? chosen[tv_random(count)] : tv_random(256);
  return size;
}

/* Mutates the bytes that supply nondeterministic values. The byte 1 decodes to true, and usually
 * exactly one choice should be true. */
static void mutate_choices(struct field *choices) {
  unsigned kind = tv_random(4);
  if (kind > 1) {
    choices->size =
        (unsigned)LLVMFuzzerMutate((uint8_t *)choices->text, choices->size, MAX_CHOICES);
    return;
  }
  choices->size = 1 + tv_random(tv_random(2) ? 3 : 30);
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
    tv_set_field(&f->strings[f->arguments++], text, size);
}

/* Generates a new command line of options, option arguments, words and numbers. */
static void new_arguments(struct fields *f) {
  unsigned argument_count = tv_random(6);
  const char *options = 0;
  for (unsigned i = 0, from = tv_random(tv_fuzzed.word_count); i < tv_fuzzed.word_count; i++)
    if (is_option_list(tv_fuzzed.words[(from + i) % tv_fuzzed.word_count]))
      options = tv_fuzzed.words[(from + i) % tv_fuzzed.word_count];
  f->variables = f->arguments = 0;
  while (f->arguments < argument_count) {
    struct piece out = {"", 0};
    if (options && tv_random(2) == 0) {
      const char *option = options + tv_random((unsigned)strlen(options));
      while (*option == ':' && option > options)
        option--;
      char text[2] = {'-', *option};
      add_argument(f, text, 2);
      if (option[1] != ':')
        continue;
    }
    if (tv_random(2))
      tv_put_number(&out);
    else
      tv_put_word(&out, &changed);
    add_argument(f, out.text, out.size);
  }
}

static void mutate(struct fields *f) {
  if (tv_fuzzed.is_task && tv_random(4)) {
    f->choices.size =
        (unsigned)mutate_values((unsigned char *)f->choices.text, f->choices.size, MAX_CHOICES);
    return;
  }
  if (tv_shared->wants_choices && tv_random(3) == 0) {
    mutate_choices(&f->choices);
    return;
  }
  if (tv_random(3) == 0 && satisfy_comparison(f))
    return;
  unsigned strings = f->arguments + f->variables;
  /* Each mutation has the numbers up to the next one's. */
  enum { TEXT, STRING = 7, INSERT = 11, REMOVE = 13, MISSING, VARIABLE, NEW_ARGUMENTS, END = 18 };
  unsigned which = tv_random(END);
  if (!tv_fuzzed.reads_arguments && which != MISSING && which != VARIABLE && which >= INSERT)
    which = TEXT;
  /* Other arguments would probably keep the program from reading its input. */
  if (tv_shared->has_read && tv_random(4))
    which = TEXT;
  if (which == VARIABLE && !tv_shared->wants_variables)
    which = MISSING;
  if (which < STRING && tv_shared->uses_files && tv_random(16) == 0) {
    tv_replace_text(&f->text, tv_random(2) ? f->text.size : 0, 0, (char[]){PART}, 1);
  } else if (which < STRING) {
    mutate_text(&f->text, 1);
  } else if (which < INSERT && strings) {
    mutate_text(&f->strings[tv_random(strings)], 0);
  } else if (which < REMOVE && f->arguments < MAX_STRINGS) {
    unsigned at = tv_random(f->arguments + 1);
    struct piece out = {"", 0};
    tv_put_word(&out, &changed);
    memmove(&f->strings[at + 1], &f->strings[at], (strings - at) * sizeof *f->strings);
    tv_set_field(&f->strings[at], out.text, out.size);
    f->arguments++;
  } else if (which == REMOVE && f->arguments) {
    tv_remove_argument(f, tv_random(f->arguments));
  } else if (which >= NEW_ARGUMENTS) {
    new_arguments(f);
  } else if (which == MISSING && tv_random(4) == 0) {
    f->are_missing = !f->are_missing;
  } else if (which == VARIABLE && f->variables < MAX_VARIABLES) {
    struct piece out = {"", 0};
    tv_put_letters(&out);
    tv_set_field(&f->strings[strings], out.text, out.size);
    f->variables++;
  } else {
    mutate_text(&f->text, 1);
  }
}

static size_t mutate_fields(unsigned char *data, size_t size, size_t max) {
  enum { TRIES = 4, DIALOGUE_PERIOD = 6, PADDING_PERIOD = 64 };
  /* Ordinary mutations let the inputs grow slowly. */
  const size_t usual_limit = tv_fuzzed.is_task ? MAX_TEXT : 128 + tv_progress->executions / 20;
  for (int tries = TRIES; tries; tries--) {
    size_t limit = size < usual_limit ? usual_limit : size + 16;
    tv_unpack_fields(&changed, data, size);
    learn_line(&changed.text);
    if (tv_shared->asks_questions && tv_random(DIALOGUE_PERIOD) == 0) {
      tv_continue_dialogue(&changed);
      limit = max;
    } else if ((tv_shared->has_read || tv_shared->uses_files) && tv_random(PADDING_PERIOD) == 0) {
      pad_last_part(&changed.text);
      limit = max;
    } else if (tv_random(8) || !satisfy_integer_comparison(&changed.text)) {
      /* Not after satisfying a comparison, which may be that of a checksum. */
      for (unsigned times = 1 + tv_random(3); times; times--)
        mutate(&changed);
    }
    /* A saved state slows every iteration down, and most infinite loops are found without one. */
    if (tv_fuzzed.finds_hangs && !tv_fuzzed.is_task && tv_random(8))
      changed.choices.size = 0;
    const size_t packed = tv_pack_fields(&changed, data, limit < max ? limit : max);
    if (packed)
      return packed;
  }
  return size;
}

size_t tv_mutate_input(unsigned char *data, size_t size, size_t capacity) {
  if (tv_fuzzed.reads_input)
    return mutate_fields(data, size, capacity);
  return (tv_fuzzed.is_task ? mutate_values : LLVMFuzzerMutate)(data, size, capacity);
}
