/* SPDX-License-Identifier: Apache-2.0 */
/* <stdlib.h> */
#include "models.h"
#include <limits.h>
#include <malloc.h>
#include <stdlib.h>

void srand(unsigned seed) { (void)seed; }
int rand(void) { return __model_natural(); }
int rand_r(unsigned *seed) { return *seed = __VERIFIER_nondet_uint(), __model_natural(); }
void srandom(unsigned seed) { (void)seed; }
long random(void) { return __model_natural(); }

/* Environment variables have arbitrary values. The first 16 names that the program queries keep
 * their values; any other may change between calls. */
enum { max_value_length = 131071 }; /* Linux's limit */
static struct variable {
  char name[64];
  char *value; /* null if the variable is not set */
  const char *entry; /* the string that putenv() got, if any */
} variables[16], other;
static unsigned variable_count;
static _Bool is_empty; /* clearenv() has been called */

/* Returns true if NAME, up to any `=`, is the name of V. */
static _Bool is_named(const struct variable *v, const char *name) {
  for (unsigned i = 0; i < sizeof v->name;) {
    EIGHT_TIMES(if (!v->name[i]) return !name[i] || name[i] == '=';
                if (v->name[i] != name[i]) return 0; i++;)
  }
  return 0;
}
static _Bool is_assignment(const char *name) {
  for (;;) {
    EIGHT_TIMES(if (!*name || *name == '=') return *name; name++;)
  }
}
static struct variable *entry_of(const char *name) {
  for (unsigned i = 0; i < variable_count; i++)
    if (is_named(&variables[i], name)) {
      /* Read the value, to check that a string passed to putenv() is still valid. */
      if (variables[i].value)
        (void)*(volatile char *)variables[i].value;
      BEYOND_UNWINDING(variables[i].entry && !is_named(&variables[i], variables[i].entry),
                       changing_a_name_after_putenv);
      return &variables[i];
    }
  struct variable *v = &other;
  if (variable_count < sizeof variables / sizeof variables[0]) {
    v = &variables[variable_count];
    unsigned i = 0;
    for (; i < sizeof v->name && name[i] && name[i] != '=';) {
      EIGHT_TIMES(if (i == sizeof v->name || !name[i] || name[i] == '=') break;
                  v->name[i] = name[i]; i++;)
    }
    if (i == sizeof v->name)
      v = &other;
    else
      v->name[i] = 0, variable_count++;
  }
  v->value = 0;
  if ((!is_empty || v == &other) && __VERIFIER_nondet_bool()) {
    const size_t length = (size_t)__model_within(0, max_value_length);
    char *const text = v->value = __model_pages(length + 1);
    if (text)
      __VERIFIER_nondet_memory(text, length);
  }
#ifdef __MODEL_RUNS
  const size_t size = sizeof v->name + (v->value ? __builtin_strlen(v->value) + 1 : 0);
  char entry[size];
  for (size_t i = 0; i < size; i++)
    entry[i] = i < sizeof v->name ? v->name[i] : v->value[i - sizeof v->name];
  GIVEN(v != &other, 'v', entry, size);
#endif
  return v;
}
static struct variable *variable_of(const char *name) {
  const _Bool is_invalid __attribute__((unused)) = is_assignment(name);
  BEYOND_UNWINDING(is_invalid, an_equals_sign_in_the_name_of_a_variable);
  return entry_of(name);
}
char *getenv(const char *name) { return variable_of(name)->value; }
char *secure_getenv(const char *name) {
  char *const value = variable_of(name)->value;
  return value && __VERIFIER_nondet_bool() ? value : 0;
}
int setenv(const char *name, const char *value, int overwrites) {
  if (!*name)
    return __model_fail(-1);
  /* Look up the variable before the nondeterministic failure, so that variable_count stays a
   * constant for a verifier. */
  struct variable *v = variable_of(name);
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (v->value && !overwrites)
    return 0;
  size_t length = 0;
  while (value[length])
    length++;
  char *const text = __model_pages(length + 1);
  if (!text)
    return __model_fail(-1);
  for (size_t i = 0; i < length; i++)
    text[i] = value[i];
  v->value = text;
  v->entry = 0;
  return 0;
}
int unsetenv(const char *name) {
  if (!*name)
    return __model_fail(-1);
  struct variable *v = variable_of(name);
  v->entry = v->value = 0;
  return 0;
}
/* The caller's string becomes part of the environment. */
int putenv(char *text) {
  char *value = text;
  while (*value && *value != '=')
    value++;
  struct variable *v = entry_of(text);
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  v->entry = *value ? text : 0;
  v->value = *value ? value + 1 : 0;
  return 0;
}

/* Integer parsing. The first 24 steps are unrolled, because a loop over an unknown string would
 * have to be unwound to the size of its object. Almost all numbers end within these steps. */
struct number {
  unsigned long long value, max; /* max is the largest valid magnitude */
  size_t length; /* characters consumed; 0 if there is no number */
  int base;
  unsigned char skipped;
  _Bool is_signed, has_begun, has_prefix, has_digits, is_negative, is_large, has_ended;
};

static _Bool is_blank(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }

static int digit(char c) {
  return c >= '0' && c <= '9'   ? c - '0'
         : c >= 'a' && c <= 'z' ? c - 'a' + 10
         : c >= 'A' && c <= 'Z' ? c - 'A' + 10
                                : 99;
}

/* Consumes s[i] unless the number has ended. */
static void step(struct number *n, const char *s, size_t i) {
  if (n->has_ended)
    return;
  if (n->skipped) {
    n->skipped--;
    return;
  }
  if (!n->has_begun && is_blank(s[i]))
    return;
  if (!n->has_begun && (s[i] == '-' || s[i] == '+')) {
    n->is_negative = s[i] == '-';
    n->has_begun = 1;
    return;
  }
  n->has_begun = 1;
  if (!n->has_digits && !n->has_prefix && (n->base == 0 || n->base == 16)) {
    if (s[i] == '0' && (s[i + 1] == 'x' || s[i + 1] == 'X') && digit(s[i + 2]) < 16) {
      n->base = 16;
      n->has_prefix = 1;
      n->skipped = 1;
      return;
    }
    if (n->base == 0)
      n->base = s[i] == '0' ? 8 : 10;
  }
  int d = digit(s[i]);
  if (d >= n->base) {
    n->has_ended = 1;
    return;
  }
  n->has_digits = 1;
  n->length = i + 1;
  /* With a constant base, a verifier folds these divisions. */
  const unsigned base = (unsigned)n->base, extra = n->is_signed && n->is_negative;
  if (n->value > n->max / base + extra ||
      (n->value >= n->max / base &&
       (n->value - n->max / base) * base + (unsigned)d > n->max % base + extra))
    n->is_large = 1;
  else
    n->value = n->value * base + (unsigned)d;
}

#define STEPS_8(i)                                                                                \
  step(&n, s, i), step(&n, s, i + 1), step(&n, s, i + 2), step(&n, s, i + 3), step(&n, s, i + 4), \
      step(&n, s, i + 5), step(&n, s, i + 6), step(&n, s, i + 7)

/* Returns true and sets errno if BASE is invalid. */
static _Bool is_invalid_base(int base) {
  if (base != 1 && (unsigned)base <= 36)
    return 0;
  errno = EINVAL;
  return 1;
}
long long __model_integer(const char *s, char **end, int base, long long low, long long high) {
  if (is_invalid_base(base))
    return 0;
  struct number n = {.max = (unsigned long long)high, .base = base, .is_signed = 1};
  STEPS_8(0), STEPS_8(8), STEPS_8(16);
  for (size_t i = 24; !n.has_ended; i++)
    step(&n, s, i);
  if (end)
    *end = (char *)s + n.length;
  if (n.is_large) {
    errno = ERANGE;
    return n.is_negative ? low : high;
  }
  return n.is_negative ? (long long)(0 - n.value) : (long long)n.value;
}

int atoi(const char *s) {
  struct number n = {.max = LONG_MAX, .base = 10, .is_signed = 1};
  STEPS_8(0), STEPS_8(8), STEPS_8(16);
  /* A number this long either overflows, which is undefined, or has long padding. */
  if (!n.has_ended) {
    SETS_NO_ERRNO();
    return __VERIFIER_nondet_int();
  }
  if (n.is_large)
    return errno = ERANGE, n.is_negative ? 0 : -1;
  return (int)(n.is_negative ? 0 - n.value : n.value);
}
long atol(const char *s) { return (long)__model_integer(s, 0, 10, LONG_MIN, LONG_MAX); }
long long atoll(const char *s) { return __model_integer(s, 0, 10, LLONG_MIN, LLONG_MAX); }
long strtol(const char *__restrict s, char **__restrict end, int base) {
  return (long)__model_integer(s, end, base, LONG_MIN, LONG_MAX);
}
long long strtoll(const char *__restrict s, char **__restrict end, int base) {
  return __model_integer(s, end, base, LLONG_MIN, LLONG_MAX);
}
unsigned long long __model_unsigned(const char *s, char **end, int base, unsigned long long high) {
  if (is_invalid_base(base))
    return 0;
  struct number n = {.max = high, .base = base};
  STEPS_8(0), STEPS_8(8), STEPS_8(16);
  for (size_t i = 24; !n.has_ended; i++)
    step(&n, s, i);
  if (end)
    *end = (char *)s + n.length;
  if (n.is_large) {
    errno = ERANGE;
    return high;
  }
  return n.is_negative ? (0 - n.value) & high : n.value;
}
unsigned long strtoul(const char *__restrict s, char **__restrict end, int base) {
  return (unsigned long)__model_unsigned(s, end, base, ULONG_MAX);
}
unsigned long long strtoull(const char *__restrict s, char **__restrict end, int base) {
  return __model_unsigned(s, end, base, ULLONG_MAX);
}

/* Floating-point parsing. Only the integer part is computed; a fraction or an exponent makes the
 * value nondeterministic within bounds. */
static size_t digits(const char *s, double *value) {
  for (size_t i = 0;;) {
    EIGHT_TIMES(if (s[i] < '0' || s[i] > '9') return i; *value = *value * 10 + (s[i] - '0'); i++;)
  }
}
static _Bool begins(const char *s, const char *word) {
  for (; *word; word++, s++)
    if ((*s | 32) != *word)
      return 0;
  return 1;
}
static double floating(const char *text, char **end) {
  const char *s = text;
  double value = 0, ignored = 0;
  while (is_blank(*s))
    s++;
  const _Bool is_negative = *s == '-';
  s += *s == '-' || *s == '+';
  if (begins(s, "inf") || begins(s, "nan")) {
    const _Bool is_infinite = (*s | 32) == 'i';
    value = is_infinite ? __builtin_inf() : __builtin_nan("");
    s += is_infinite && begins(s, "infinity") ? 8 : 3;
    BEYOND_UNWINDING(!is_infinite && *s == '(', the_payload_of_a_NaN);
  } else if (*s == '0' && (s[1] | 32) == 'x' &&
             (digit(s[2]) < 16 || (s[2] == '.' && digit(s[3]) < 16))) {
    _Bool has_point = 0;
    for (s += 2; digit(*s) < 16 || (*s == '.' && !has_point); s++)
      has_point |= *s == '.';
    if ((*s | 32) == 'p' &&
        (digit(s[1]) < 10 || ((s[1] == '-' || s[1] == '+') && digit(s[2]) < 10)))
      s += 2 + digits(s + 2, &ignored);
    value = __VERIFIER_nondet_double();
    value = value >= 0 ? value : 0;
    SETS_NO_ERRNO();
  } else {
    const size_t before = digits(s, &value);
    size_t after = 0;
    s += before;
    if (*s == '.' && (before || digit(s[1]) < 10)) {
      after = digits(s + 1, &ignored);
      s += 1 + after;
    }
    if (!before && !after) {
      if (end)
        *end = (char *)text;
      return 0;
    }
    BEYOND_UNWINDING(before > 15 || after > 30, the_rounding_of_numbers_with_many_digits);
    const double any = after ? __VERIFIER_nondet_double() : value;
    value = any >= value && any <= value + 1 ? any : value;
    if ((*s | 32) == 'e' &&
        (digit(s[1]) < 10 || ((s[1] == '-' || s[1] == '+') && digit(s[2]) < 10))) {
      s += 2 + digits(s + 2, &ignored);
      const double scaled = __VERIFIER_nondet_double();
      value = scaled >= 0 && value > 0 ? scaled : 0;
      if (value < 2e-38 || value > 3e38) /* may be out of range for float */
        errno = __VERIFIER_nondet_bool() ? ERANGE : errno;
    }
  }
  if (end)
    *end = (char *)s;
  return is_negative ? -value : value;
}
REAL(strtod)
REAL(strtof)
REAL(strtold)
double __model_floating(const char *s, char **end) {
  return COMPUTED(strtod, (s, end), floating(s, end));
}
double atof(const char *s) { return COMPUTED(strtod, (s, 0), floating(s, 0)); }
double strtod(const char *__restrict s, char **__restrict end) {
  return COMPUTED(strtod, (s, end), floating(s, end));
}
float strtof(const char *__restrict s, char **__restrict end) {
  return COMPUTED(strtof, (s, end), (float)floating(s, end));
}
/* Only for small integers is the result certain to be a double. */
static double as_long_double(double value) {
  BEYOND_UNWINDING(!(value > -1e15 && value < 1e15 && value == (double)(long long)value),
                   the_precision_of_long_double);
  return value;
}
long double strtold(const char *__restrict s, char **__restrict end) {
  return COMPUTED(strtold, (s, end), as_long_double(floating(s, end)));
}

int abs(int value) { return value < 0 ? -value : value; }
long labs(long value) { return value < 0 ? -value : value; }
long long llabs(long long value) { return value < 0 ? -value : value; }
div_t div(int a, int b) { return (div_t){a / b, a % b}; }
ldiv_t ldiv(long a, long b) { return (ldiv_t){a / b, a % b}; }
lldiv_t lldiv(long long a, long long b) { return (lldiv_t){a / b, a % b}; }

double drand48(void) {
  const double value = __VERIFIER_nondet_double();
  return value >= 0 && value < 1 ? value : 0;
}
long lrand48(void) { return __model_natural(); }
long mrand48(void) { return __VERIFIER_nondet_int(); }
void srand48(long seed) { (void)seed; }

/* qsort() is not stable, so equal elements may end up in any order. */
static _Bool goes_before(int order) {
  return order > 0 || (order == 0 && __VERIFIER_nondet_bool());
}
/* An insertion sort by ORDER, an expression in the pointers `a` and `b`. Other algorithms compare
 * other pairs of elements, so one arbitrary pair is compared first. */
#define SORT(order)                                                                \
  char *all = base, *a, *b;                                                        \
  if (count && size)                                                               \
    (void)*(volatile char *)all;                                                   \
  if (count > 2) {                                                                 \
    GUESSES(1);                                                                    \
    a = all + size * (size_t)__model_within(0, (long)count - 1);                   \
    b = all + size * (size_t)__model_within(0, (long)count - 1);                   \
    GUESSES(0);                                                                    \
    if (a < b)                                                                     \
      (void)(order);                                                               \
  }                                                                                \
  for (size_t i = 1; i < count; i++)                                               \
    for (b = all + i * size; b > all && (a = b - size, goes_before(order)); b = a) \
      for (size_t j = 0; j < size;) {                                              \
        EIGHT_TIMES(if (j == size) break; {                                        \
          const char c = b[j];                                                     \
          b[j] = a[j];                                                             \
          a[j] = c;                                                                \
          j++;                                                                     \
        })                                                                         \
      }
void qsort(void *base, size_t count, size_t size, int (*compare)(const void *, const void *)) {
  SORT(compare(a, b))
}
void qsort_r(void *base, size_t count, size_t size,
             int (*compare)(const void *, const void *, void *), void *more) {
  SORT(compare(a, b, more))
}
void *bsearch(const void *key, const void *base, size_t count, size_t size,
              int (*compare)(const void *, const void *)) {
  size_t low = 0;
  while (low < count) {
    const size_t middle = low + (count - low) / 2;
    const void *p = (const char *)base + middle * size;
    const int order = compare(key, p);
    if (order == 0)
      return (void *)p;
    if (order > 0)
      low = middle + 1;
    else
      count = middle;
  }
  return 0;
}

int system(const char *command) {
  if (command)
    READS_STRING(command);
  MAY_SET_ERRNO();
  return __VERIFIER_nondet_int();
}
int posix_memalign(void **to, size_t alignment, size_t size) {
  if (!alignment || alignment % sizeof(void *) || alignment & (alignment - 1))
    return EINVAL;
  void *new = malloc(size);
  if (!new)
    return ENOMEM;
  *to = new;
  return 0;
}
REAL(malloc_usable_size) /* the real result may exceed the requested size */
size_t malloc_usable_size(void *block) {
#ifndef __MODEL_RUNS /* The block may be empty, so this read must not confirm a violation. */
  if (block)
    (void)*(char *)block;
  BEYOND(block, testing_that_a_pointer_starts_an_allocation);
#endif
  return COMPUTED(malloc_usable_size, (block), block ? (size_t)__model_within(8, LONG_MAX) : 0);
}
void *valloc(size_t size) { return malloc(size); }
void *pvalloc(size_t size) {
  return malloc(size + 4095 < size ? size : (size + 4095) / 4096 * 4096);
}
void *memalign(size_t alignment, size_t size) { return malloc(size); }
void *aligned_alloc(size_t alignment, size_t size) { return (void)alignment, malloc(size); }
void *reallocarray(void *block, size_t count, size_t size) {
  if (size && count > (size_t)-1 / size) {
    errno = ENOMEM;
    return 0;
  }
  return realloc(block, count * size);
}

/* Replaces the six characters of a file name template that precede a suffix of length LAST. */
static _Bool fill_name(char *name, int last) {
  size_t length = 0;
  while (name[length])
    length++;
  if (last < 0 || length < 6 + (size_t)last) {
    errno = EINVAL;
    return 0;
  }
  char *to = name + length - last - 6;
  if (to[0] != 'X' || to[1] != 'X' || to[2] != 'X' || to[3] != 'X' || to[4] != 'X' ||
      to[5] != 'X') {
    errno = EINVAL;
    return 0;
  }
  /* The portable file name characters, except the period. */
  static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
  for (int i = 0; i < 6; i++)
    to[i] = letters[__VERIFIER_nondet_uchar() % (sizeof letters - 1)];
  return 1;
}
static int make_file(char *name, int last) {
  return fill_name(name, last) ? __model_descriptor() : -1;
}
int mkstemp(char *name) { return make_file(name, 0); }
int mkostemp(char *name, int flags) { return make_file(name, 0); }
int mkstemps(char *name, int last) { return make_file(name, last); }
int mkostemps(char *name, int last, int flags) { return make_file(name, last); }
int mkstemp64(char *name) { return make_file(name, 0); }
int mkostemp64(char *name, int flags) { return make_file(name, 0); }
int mkstemps64(char *name, int last) { return make_file(name, last); }
int mkostemps64(char *name, int last, int flags) { return make_file(name, last); }
char *mkdtemp(char *name) {
  return fill_name(name, 0) && !__VERIFIER_nondet_bool() ? name : __model_nothing();
}
char *mktemp(char *name) {
  MAY_SET_ERRNO();
  if (!fill_name(name, 0) || __VERIFIER_nondet_bool())
    *name = 0;
  return name;
}

/* Writes an absolute path to TO, or to a new allocation if TO is null. */
static char *absolute_path(const char *path, char *to) {
  if (!path || (READS_STRING(path), !*path))
    return __model_nothing();
  /* The buffer receives the prefixes of the path, also if one of them does not exist. */
  if (to)
    __model_may_use(to, 4096);
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  MAY_SET_ERRNO();
  if (to)
    __model_text(to + 1, 4095);
  else if (!(to = NEW_PATH()))
    return 0;
  to[0] = '/';
  return to;
}
char *realpath(const char *__restrict path, char *__restrict to) { return absolute_path(path, to); }
char *canonicalize_file_name(const char *path) { return absolute_path(path, 0); }
char *__realpath_chk(const char *__restrict path, char *__restrict to, size_t capacity) {
  return absolute_path(path, to);
}

unsigned arc4random(void) { return __VERIFIER_nondet_uint(); }
unsigned arc4random_uniform(unsigned max) {
  const unsigned value = __VERIFIER_nondet_uint();
  return max ? value % max : 0;
}
void arc4random_buf(void *to, size_t size) { __model_bytes(to, size); }

int clearenv(void) {
  variable_count = 0;
  is_empty = 1;
  return 0;
}
int getloadavg(double to[], int count) {
  const int got = (int)__model_within(-1, count < 3 ? count : 3);
  for (int i = 0; i < got; i++) {
    const double load = __VERIFIER_nondet_double();
    to[i] = load >= 0 && load <= 1 << 22 ? load : 0; /* Linux has no more threads. */
  }
  return got;
}
int rpmatch(const char *answer) { return READS_STRING(answer), (int)__model_within(-1, 1); }
