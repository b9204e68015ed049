/* SPDX-License-Identifier: Apache-2.0 */
/* The arguments and environment that main() receives. */
#include "models.h"

/* Linux's limit for the length of one argument. */
enum { max_length = 131071 };

#ifdef __MODEL_IS_COMPANION
void *__model_any_pages(size_t size);
static char *any_string(void) {
  const size_t length = (size_t)__model_within(0, max_length);
  char *text = __model_any_pages(length + 1);
  text[length] = 0;
  return text;
}
#else
static char none[1]; /* used if allocation fails */
static char *any_string(void) {
  const size_t length = (size_t)__model_within(0, max_length);
  char *text = __model_pages(length + 1);
  if (!text)
    return none;
  __VERIFIER_nondet_memory(text, length);
  text[length] = 0;
  return text;
}
#endif
#ifdef __MODEL_RUNS
static void record_arguments(char **argv, int count) {
  for (int i = 1; i < count; i++)
    GIVEN(1, 'a', argv[i], __builtin_strlen(argv[i]));
}
#else
#define record_arguments(argv, count) ((void)0)
#endif

#ifdef __MODEL_RUNS
static char *duplicate(const char *text) {
  const size_t size = __builtin_strlen(text) + 1;
  char *new = __model_pages(size);
  for (size_t i = 0; new && i < size; i++)
    new[i] = text[i];
  return new ? new : none;
}
#endif

/* The arguments of main(). There is at least the program name, and Linux allows at most `max`.
 * The first seven are independent arbitrary strings; plugin/passes/link/ModelMacros.cpp relies on
 * that number. */
#ifdef __MODEL_RUNS
enum { capacity = 4096 };
#else
enum { capacity = 62 };
#endif
enum { independent = 7, usual_max = 62, max = 1 << 21 };
char *__model_words[capacity + 1];
int __model_arguments(void) {
#ifdef __MODEL_IS_COMPANION
  __model_has_arguments = 1;
#endif
  char **const all = __model_words;
  GUESSES(1);
  const int any = __VERIFIER_nondet_int();
  int count = any < 1 ? 1 : any > usual_max ? usual_max : any, i = 0;
#if defined __MODEL_NAMES_FIRST_WORDS || defined __MODEL_IN_ROUNDS
  /* Counts above usual_max come from a second nondeterministic value. Otherwise an arbitrary large
   * value of `any` would give counterexamples a huge number of arguments. */
  if (count == usual_max)
    count = (int)__model_within(usual_max, max);
#else
  BEYOND_UNWINDING(count > independent, more_than_6_arguments);
#endif
  all[i++] = any_string();
#ifdef __MODEL_IS_COMPANION /* keeps the index constant */
#define APPEND(text) \
  if (i < count)     \
    all[i] = text;   \
  i++;
#else
#define APPEND(text) \
  if (i < count)     \
    all[i++] = text;
#endif
  APPEND(any_string())
  APPEND(any_string())
  APPEND(any_string())
  APPEND(any_string())
  APPEND(any_string())
  APPEND(any_string())
#if defined __MODEL_RUNS
  for (count = count < capacity ? count : capacity; i < count; i++)
    all[i] = duplicate(all[independent - 1]);
#elif defined __MODEL_NAMES_FIRST_WORDS
#elif defined __MODEL_IN_ROUNDS /* The loop abstraction havocs the array and its strings. */
  for (; i < count; i++)
    all[i % capacity] = any_string();
#else
#define LAST APPEND(all[independent - 1])
  EIGHT_TIMES(LAST LAST LAST LAST LAST LAST LAST)
#endif
  GUESSES(0);
  record_arguments(all, count);
  return count;
}

/* Returns the third argument of main(): strings of the form `NAME=VALUE`. */
char **__model_variables(void) {
  static char *all[5];
  const long count = __model_within(0, 4);
  long i = 0;
  BEYOND(count == 4, more_than_3_variables_in_the_third_argument_of_main);
  APPEND(any_string())
  APPEND(any_string())
  APPEND(any_string())
  APPEND(any_string())
  return all;
}
