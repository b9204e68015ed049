/* Decodes the fuzzer's bytes into nondeterministic values, as fuzz.c describes. */
#ifndef TRANSVER_FUZZ_VALUES_H
#define TRANSVER_FUZZ_VALUES_H

/* Many verification tasks read values forever. Most executions therefore end soon after their bytes
 * do. The others get a share of the work, since a task may first fill a large array. */
enum { SURPLUS_PER_RUN = 200, INITIAL_SURPLUS = 1 << 21 };
static long long surplus, max_surplus = LLONG_MAX; /* bytes requested beyond the input, in all executions */

static unsigned next_byte(void) {
  if (at >= byte_count && ++surplus > max_surplus)
    give_up();
#ifndef TRANSVER_AFL
  if (shared) /* `shared` is still null in constructors */
    shared->wants_choices = 1;
#endif
  return at < byte_count ? bytes[at++] : 0;
}

static unsigned long long note(const char *type, unsigned long long value) {
  request_count++;
  if (given_count < MAX_INPUTS)
    given[given_count++] = (struct given){type, value};
  return value;
}

static unsigned long long integer(unsigned size) {
#ifdef TRANSVER_TASK
  /* Beyond the input, an integer is the program's first constant, which never ends `while (nondet())`.
   * It is therefore 0 for a third of the inputs, including the empty one. */
  if (at >= byte_count && byte_count % 3 == 0)
    return next_byte();
#endif
  unsigned kind = next_byte();
#ifdef TRANSVER_TASK
  if (kind - FIRST_SMALL < SMALL_COUNT)
    return kind - FIRST_SMALL;
#endif
  if (kind < 192)
    return (unsigned long long)special[kind % SPECIAL_COUNT];
  if (kind < 224)
    return (unsigned long long)(long long)(signed char)next_byte();
  unsigned long long value = 0;
  for (unsigned i = 0; i < size; i++)
    value |= (unsigned long long)next_byte() << 8 * i;
  return value;
}

#endif
