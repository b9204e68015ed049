/* SPDX-License-Identifier: Apache-2.0 */
/* Contracts for <stdlib.h>, <inttypes.h>, <locale.h>, <time.h> and <getopt.h>. */
#include "contracts.h"
#include <getopt.h>
#include <inttypes.h>
#include <limits.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define NUMBER(type, name, any, is_right, ...)             \
  type name(const char *text, char **end, ##__VA_ARGS__) { \
    const size_t length = __shape_length(text);            \
    REQUIRE(is_right);                                     \
    if (end)                                               \
      *end = (char *)text + UP_TO(length);                 \
    return (type)any();                                    \
  }
#define IS_BASE(base) (base == 0 || (base >= 2 && base <= 36))
extern unsigned long __VERIFIER_nondet_ulong(void);
extern unsigned long long __VERIFIER_nondet_ulonglong(void);
NUMBER(long, strtol, __VERIFIER_nondet_long, IS_BASE(base), int base)
NUMBER(unsigned long, strtoul, __VERIFIER_nondet_ulong, IS_BASE(base), int base)
NUMBER(long long, strtoll, __VERIFIER_nondet_longlong, IS_BASE(base), int base)
NUMBER(unsigned long long, strtoull, __VERIFIER_nondet_ulonglong, IS_BASE(base), int base)
NUMBER(float, strtof, __VERIFIER_nondet_double, 1)
NUMBER(double, strtod, __VERIFIER_nondet_double, 1)
int atoi(const char *text) { return __shape_length(text), __VERIFIER_nondet_int(); }
long atol(const char *text) { return __shape_length(text), __VERIFIER_nondet_long(); }
long long atoll(const char *text) { return __shape_length(text), __VERIFIER_nondet_longlong(); }
double atof(const char *text) { return __shape_length(text), __VERIFIER_nondet_double(); }

/* These can overflow or divide by zero, like the corresponding operators. */
int abs(int n) { return n < 0 ? -n : n; }
long labs(long n) { return n < 0 ? -n : n; }
long long llabs(long long n) { return n < 0 ? -n : n; }
intmax_t imaxabs(intmax_t n) { return n < 0 ? -n : n; }
div_t div(int a, int b) { return (div_t){.quot = a / b, .rem = a % b}; }
ldiv_t ldiv(long a, long b) { return (ldiv_t){.quot = a / b, .rem = a % b}; }
lldiv_t lldiv(long long a, long long b) { return (lldiv_t){.quot = a / b, .rem = a % b}; }
imaxdiv_t imaxdiv(intmax_t a, intmax_t b) { return (imaxdiv_t){.quot = a / b, .rem = a % b}; }

int rand(void) { return (int)UP_TO(RAND_MAX); }
long random(void) { return (long)UP_TO(INT_MAX); }
void srand(unsigned seed) {}
void srandom(unsigned seed) {}
time_t time(time_t *to) {
  const time_t now = __shape_between(-1, LONG_MAX);
  if (to)
    *to = now;
  return now;
}
clock_t clock(void) { return __shape_between(-1, LONG_MAX); }
char *getenv(const char *name) { return __shape_length(name), MAYBE() ? __shape_text(131071) : 0; }

/* setenv() and similar functions are unsupported, because they can create longer values and change
 * the environment array that main() received. */
int setenv(const char *name, const char *value, int replaces) { return REQUIRE(0), 0; }
int unsetenv(const char *name) { return REQUIRE(0), 0; }
int putenv(char *setting) { return REQUIRE(0), 0; }
int clearenv(void) { return REQUIRE(0), 0; }

static char *name_of_locale(void) { TRANSIENT_STRING(4095); }
char *setlocale(int category, const char *name) {
  if (name) {
    __shape_length(name);
    TAKES_LOCALE(name);
  }
  return MAYBE() ? name_of_locale() : 0;
}

size_t malloc_usable_size(void *block) {
  /* The precondition is that of free(). The empty range then ends the path. */
  if (MAYBE())
    return free(block), (size_t)__shape_between(1, 0);
  return block ? (size_t)__shape_between(1, LONG_MAX) : 0;
}
void *reallocarray(void *block, size_t count, size_t size) {
  return size && count > LONG_MAX / size ? 0 : realloc(block, count * size);
}

#define ELEMENT(base) ((char *)(base) + UP_TO(count - 1) * size)
void qsort(void *base, size_t count, size_t size, int (*compare)(const void *, const void *)) {
  if (!count)
    return;
  REQUIRE(size > 0 && size <= INT_MAX && count <= LONG_MAX / size);
  __shape_permute(base, count, size);
  for (unsigned long long left = __VERIFIER_nondet_ulonglong(); left > 0; left--) {
    compare(ELEMENT(base), ELEMENT(base));
    __shape_permute(base, count, size);
  }
}
void *bsearch(const void *key, const void *base, size_t count, size_t size,
              int (*compare)(const void *, const void *)) {
  if (!count)
    return 0;
  REQUIRE(size > 0 && size <= INT_MAX && count <= LONG_MAX / size);
  __shape_room(base, count * size);
  for (unsigned left = __VERIFIER_nondet_uint(); left > 0; left--) {
    void *const element = ELEMENT(base);
    if (!compare(key, element))
      return element;
  }
  return 0;
}

char *optarg;
int optind = 1, opterr = 1, optopt = '?';

/* Returns any argument as the next one to parse, possibly the previous one again, or null at the
 * end of the options. */
static char *next_argument(int count, char *const argv[]) {
  static int index_before = 1;
  static unsigned letters_left = UINT_MAX;
  static char *word_before; /* the previous argument, which may have unread option letters */
  char *word = word_before;
  if (word)
    __shape_length(word);
  word_before = 0;
  REQUIRE(optind == index_before || letters_left == UINT_MAX);
  REQUIRE(optind >= 1 && optind <= count);
  __shape_permute((char **)argv + 1, count - 1, sizeof *argv);
  __shape_length(argv[0]);
  optarg = 0;
  optopt = __VERIFIER_nondet_int();
  (void)ferror(stderr); /* It may get a message. */
  if ((optind == count && !word) || !letters_left || MAYBE()) {
    index_before = optind = (int)__shape_between(1, count);
    return 0;
  }
  letters_left--;
  if (!word || MAYBE())
    word = argv[__shape_between(1, count - 1)];
  __shape_length(word_before = word);
  index_before = optind = (int)__shape_between(optind, count);
  return word;
}
#define ARGUMENT_IN(word) (optarg = word + UP_TO(__shape_length(word)))
static int next_letter(char *word, const char *letters) {
  const int option = __shape_option(letters);
  if (option >= 256 && (option < 512 || MAYBE()))
    ARGUMENT_IN(word);
  return option % 256;
}
int getopt(int count, char *const argv[], const char *letters) {
  char *const word = next_argument(count, argv);
  return word ? next_letter(word, letters) : -1;
}
/* Returns the index of any entry in the option table NAMES, or -1. The search is unrolled, because
 * a loop invariant cannot express that the table continues at index i. */
static int any_name(const struct option *names) {
  int i = 0;
#define NEXT_NAME     \
  if (!names[i].name) \
    return -1;        \
  if (MAYBE())        \
    return i;         \
  i++;
  EIGHT_TIMES(NEXT_NAME NEXT_NAME NEXT_NAME NEXT_NAME)
  return REQUIRE(0), -1;
}
int getopt_long(int count, char *const argv[], const char *letters, const struct option *names,
                int *which) {
  char *const word = next_argument(count, argv);
  if (!word)
    return -1;
  const int i = names ? any_name(names) : -1;
  if (i < 0)
    return next_letter(word, letters);
  __shape_length(names[i].name);
  if (names[i].has_arg == required_argument || (names[i].has_arg != no_argument && MAYBE()))
    ARGUMENT_IN(word);
  if (which)
    *which = i;
  if (!names[i].flag)
    return names[i].val;
  *names[i].flag = names[i].val;
  return 0;
}

#ifdef __MODEL_HANDLERS_SET_FLAGS
/* The analysis takes every read of a volatile flag as arbitrary, so one call covers all signals. */
void (*signal(int number, void (*handler)(int)))(int) {
  void (*old)(int);
  if (MAYBE())
    handler(number);
  __model_bytes(&old, sizeof old);
  return old;
}
#endif

#ifdef __MODEL_SOME_REQUEST
#include <sys/ioctl.h>
/* Only the requests that store a size. */
int ioctl(int file, unsigned long request, ...) {
  REQUIRE(request == TIOCGWINSZ || request == FIONREAD);
  va_list list;
  va_start(list, request);
  void *const to = va_arg(list, void *);
  va_end(list);
  if (MAYBE())
    return -1;
  __model_bytes(to, request == FIONREAD ? sizeof(int) : sizeof(struct winsize));
  return 0;
}
#endif
