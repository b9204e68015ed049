/* SPDX-License-Identifier: Apache-2.0 */
#include "values.h"
#include "execution.h"
#include "input.h"
#include "program.h"
#include "progress.h"
#include <limits.h>
#include <string.h>

static const unsigned char *bytes;
static size_t byte_count, at;

/* Each nonzero value consumes a byte. Values beyond these are therefore zero, which is also what a
 * replay uses after the end of its file. */
static struct given {
  const char *type;
  union value {
    unsigned long long bits;
    double real;
  } value;
} given[MAX_PACKED];
static unsigned given_count;

/* The bytes requested beyond the input, in all executions. */
static long long surplus, max_surplus = LLONG_MAX;

void tv_begin_values(const void *data, size_t size) {
  bytes = data;
  byte_count = size;
}

void tv_forget_values(void) { at = given_count = 0; }

void tv_limit_values(void) {
  enum { SURPLUS_PER_RUN = 200, INITIAL_SURPLUS = 1 << 21 };
  max_surplus = surplus < INITIAL_SURPLUS + 2 * SURPLUS_PER_RUN * (long long)tv_shared->runs
                    ? LLONG_MAX
                    : surplus + SURPLUS_PER_RUN;
}

static unsigned next_byte(void) {
  if (at >= byte_count && ++surplus > max_surplus)
    tv_abandon_execution();
  tv_shared->wants_choices = 1;
  return at < byte_count ? bytes[at++] : 0;
}

_Bool tv_next_bool(void) {
  /* The hang detector needs a state that repeats. */
  if (tv_execution.hang_check_start && at == byte_count)
    return 0;
  return tv_note_integer("_Bool", (next_byte() & 7) == 1);
}

unsigned long long tv_next_integer(unsigned size) {
  /* Beyond the input, an integer is the program's first constant, which never ends `while
   * (nondet())`. It is therefore 0 for a third of the inputs, including the empty one. */
  if (tv_fuzzed.is_task && at >= byte_count && byte_count % 3 == 0)
    return next_byte();
  const unsigned kind = next_byte();
  if (tv_fuzzed.is_task && kind - FIRST_SMALL < SMALL_COUNT)
    return kind - FIRST_SMALL;
  if (kind < 192)
    return tv_fuzzed.numbers[kind % tv_fuzzed.number_count];
  if (kind < 224)
    return (signed char)next_byte();
  unsigned long long value = 0;
  for (unsigned i = 0; i < size; i++)
    value |= (unsigned long long)next_byte() << 8 * i;
  return value;
}

double tv_next_real(void) {
  const unsigned kind = next_byte();
  if (kind < 200)
    return (double)tv_fuzzed.numbers[kind % tv_fuzzed.number_count];
  if (kind < 220)
    return (signed char)next_byte() / 4.0;
  return (union value){.bits = tv_next_integer(8)}.real;
}

unsigned long long tv_note_integer(const char *type, unsigned long long value) {
  if (given_count < MAX_PACKED)
    given[given_count++] = (struct given){type, {.bits = value}};
  return value;
}

double tv_note_real(double value) {
  tv_note_integer("double", (union value){.real = value}.bits);
  return value;
}

void tv_write_values(FILE *file) {
  while (given_count && !given[given_count - 1].value.bits)
    given_count--; /* A replay supplies trailing zeros anyway. */
  for (const struct given *g = given; g < given + given_count; g++)
    if (strcmp(g->type, "double") == 0)
      fprintf(file, "double %a\n", g->value.real);
    else if (strncmp(g->type, "unsigned", strlen("unsigned")) == 0 ||
             strcmp(g->type, "size_t") == 0)
      fprintf(file, "%s %llu\n", g->type, g->value.bits);
    else
      fprintf(file, "%s %lld\n", g->type, (long long)g->value.bits);
}
