/* SPDX-License-Identifier: Apache-2.0 */
/* <string.h> */
#include "models.h"
#include <stdlib.h>
/* Hide the header's declaration of strerror_r(), because its GNU and XSI variants differ. */
#define strerror_r __model_another_strerror_r
#include <string.h>
#undef strerror_r

void *memcpy(void *to, const void *from, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = ((const char *)from)[i];
  return to;
}
void *mempcpy(void *to, const void *from, size_t size) {
  REQUIRE_DISJOINT(to, (char *)to + size, from, (const char *)from + size);
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = ((const char *)from)[i];
  return (char *)to + size;
}
static void *move(void *to, const void *from, size_t size) {
  char *t = to;
  const char *f = from;
  if (t < f)
    for (size_t i = 0; i < size; i++)
      t[i] = f[i];
  else
    for (; size > 0; size--)
      t[size - 1] = f[size - 1];
  return to;
}
void *memmove(void *to, const void *from, size_t size) { return move(to, from, size); }
void *__memmove_chk(void *to, const void *from, size_t size, size_t capacity) {
  return move(to, from, size);
}
void *memccpy(void *to, const void *from, int c, size_t size) {
  for (size_t i = 0; i < size; i++) {
    REQUIRE_DISJOINT(to, (char *)to + i + 1, from, (const char *)from + i + 1);
    ((char *)to)[i] = ((const char *)from)[i];
    if (((char *)to)[i] == (char)c)
      return (char *)to + i + 1;
  }
  return 0;
}
void *memset(void *to, int c, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = (char)c;
  return to;
}
static int compare_bytes(const void *a, const void *b, size_t size) {
  const unsigned char *x = a, *y = b;
  for (size_t i = 0; i < size; i++)
    if (x[i] != y[i])
      return x[i] < y[i] ? -1 : 1;
  return 0;
}
REAL(memcmp)
int memcmp(const void *a, const void *b, size_t size) {
  return COMPARED(memcmp, (a, b, size), compare_bytes(a, b, size));
}
void *memchr(const void *s, int c, size_t size) {
  for (size_t i = 0; i < size; i++)
    if (((const char *)s)[i] == (char)c)
      return (char *)s + i;
  return 0;
}
void *memrchr(const void *s, int c, size_t size) {
  while (size-- > 0)
    if (((const char *)s)[size] == (char)c)
      return (char *)s + size;
  return 0;
}
void *rawmemchr(const void *s, int c) {
  const char *p = s;
  while (*p != (char)c)
    p++;
  return (char *)p;
}

/* CBMC's cost for a string of unknown size is quadratic in the steps, so it gets fewer of them. */
#ifdef __MODEL_IS_COMPANION
#define STEPS(...)                                                  \
  __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ if (!__model_has_arguments) { \
    __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__     \
  }
#else
#define STEPS EIGHT_TIMES
#endif
static size_t length(const char *s) {
  for (size_t n = 0;;) {
    STEPS(if (!s[n]) return n; n++;)
  }
}
static size_t length_within(const char *s, size_t max) {
  for (size_t n = 0;;) {
    STEPS(if (n == max || !s[n]) return n; n++;)
  }
}
/* Returns -1, 0 or 1, comparing at most MAX characters. */
static int compare(const char *a, const char *b, size_t max) {
  for (size_t i = 0;;) {
    STEPS(if (i == max) return 0;
          if (a[i] != b[i]) return (unsigned char)a[i] < (unsigned char)b[i] ? -1 : 1;
          if (!a[i]) return 0; i++;)
  }
}
/* Returns the first C in S, or the terminator. */
static const char *__model_find(const char *s, char c) {
  for (;;) {
    STEPS(if (!*s || *s == c) return s; s++;)
  }
}
/* Copies a string and returns the address of the copied terminator. */
static char *copy_text(char *to, const char *from) {
  const char *const to_start = to, *const from_start = from;
  for (;;) {
    STEPS(if (!(*to = *from)) break; to++; from++;)
  }
  REQUIRE_DISJOINT(to_start, to + 1, from_start, from + 1);
  return to;
}

size_t strlen(const char *s) { return length(s); }
size_t strnlen(const char *s, size_t max) { return length_within(s, max); }
REAL(strcmp)
REAL(strncmp)
int strcmp(const char *a, const char *b) {
  return COMPARED(strcmp, (a, b), compare(a, b, (size_t)-1));
}
int strncmp(const char *a, const char *b, size_t max) {
  return COMPARED(strncmp, (a, b, max), compare(a, b, max));
}
int strcoll(const char *a, const char *b) {
#ifdef __MODEL_HAS_ONE_ORDER
  return COMPARED(strcmp, (a, b), compare(a, b, (size_t)-1));
#else
  /* The collation order depends on the locale, but only equal strings compare equal. */
  return __model_sign(compare(a, b, (size_t)-1) == 0 ? 0 : __VERIFIER_nondet_bool() ? -1 : 1);
#endif
}

char *strcpy(char *to, const char *from) {
  copy_text(to, from);
  return to;
}
char *stpcpy(char *to, const char *from) { return copy_text(to, from); }
/* strncpy() that returns the start of the zero padding. */
static char *copy_some(char *to, const char *from, size_t size) {
  size_t i = 0;
  for (; i < size && from[i]; i++)
    to[i] = from[i];
  REQUIRE_DISJOINT(to, to + size, from, from + i + (i < size));
  char *end = to + i;
  for (; i < size; i++)
    to[i] = 0;
  return end;
}
char *strncpy(char *to, const char *from, size_t size) {
  copy_some(to, from, size);
  return to;
}
char *stpncpy(char *to, const char *from, size_t size) { return copy_some(to, from, size); }
char *__strncpy_chk(char *to, const char *from, size_t size, size_t capacity) {
  copy_some(to, from, size);
  return to;
}
char *strcat(char *to, const char *from) {
  copy_text(to + length(to), from);
  return to;
}
static char *append_some(char *to, const char *from, size_t max) {
  char *end = to + length(to);
  const char *const from_start = from;
  for (; max > 0 && *from; max--)
    *end++ = *from++;
  if (from != from_start)
    REQUIRE_DISJOINT(to, end + 1, from_start, from);
  *end = 0;
  return to;
}
char *strncat(char *to, const char *from, size_t max) { return append_some(to, from, max); }
char *__strncat_chk(char *to, const char *from, size_t max, size_t capacity) {
  return append_some(to, from, max);
}
#ifndef __MODEL_HAS_ONE_ORDER
/* Writes an arbitrary collation key for a string of LENGTH characters. */
static size_t transform(char *to, size_t length, size_t size) {
  const size_t other = (size_t)__model_within((long)length, 8 * (long)length + 8);
  __model_bytes(to, other < size ? other + 1 : size);
  if (other < size)
    to[other] = 0;
  return other;
}
#endif
size_t strxfrm(char *to, const char *from, size_t size) {
  size_t n = length(from);
#ifndef __MODEL_HAS_ONE_ORDER
  if (__VERIFIER_nondet_bool())
    return transform(to, n, size);
#endif
  for (size_t i = 0; i < size && i <= n; i++)
    to[i] = from[i];
  return n;
}

char *strchr(const char *s, int c) {
  s = __model_find(s, (char)c);
  return *s == (char)c ? (char *)s : 0;
}
char *strchrnul(const char *s, int c) { return (char *)__model_find(s, (char)c); }
char *strrchr(const char *s, int c) {
  const char *last = 0;
  for (;; s++) {
    if (*s == (char)c)
      last = s;
    if (!*s)
      return (char *)last;
  }
}
/* Shows memory-safety checks that all of S is read. They do not see into a companion. */
#ifdef __MODEL_IS_COMPANION
#define READS_ALL(s) ((void)0)
#else
#define READS_ALL(s) (void)length(s)
#endif
static size_t span(const char *s, const char *set, _Bool inside) {
  size_t n = 0;
  READS_ALL(set);
  while (s[n] && (*__model_find(set, s[n]) != 0) == inside)
    n++;
  return n;
}
size_t strspn(const char *s, const char *set) { return span(s, set, 1); }
size_t strcspn(const char *s, const char *set) { return span(s, set, 0); }
char *strpbrk(const char *s, const char *set) {
  s += span(s, set, 0);
  return *s ? (char *)s : 0;
}
char *strstr(const char *s, const char *word) {
  READS_ALL(word);
  for (;; s++) {
    size_t i = 0;
    while (word[i] && s[i] == word[i])
      i++;
    if (!word[i])
      return (char *)s;
    if (!*s)
      return 0;
  }
}
void *memmem(const void *s, size_t size, const void *word, size_t length) {
  __model_reads(s, size), __model_reads(word, length);
  for (size_t i = 0; i + length <= size; i++) {
    size_t j = 0;
    while (j < length && ((const char *)s)[i + j] == ((const char *)word)[j])
      j++;
    if (j == length)
      return (char *)s + i;
  }
  return 0;
}
static char *next_word(char *s, const char *set, char **rest) {
  if (!s)
    s = *rest;
  s += span(s, set, 1);
  if (!*s) {
    *rest = s;
    return 0;
  }
  char *end = s + span(s, set, 0);
  *rest = *end ? end + 1 : end;
  *end = 0;
  return s;
}
char *strtok_r(char *s, const char *set, char **rest) { return next_word(s, set, rest); }
char *strtok(char *s, const char *set) {
  static char *rest;
  return next_word(s, set, &rest);
}
char *strsep(char **s, const char *set) {
  char *word = *s;
  if (!word)
    return 0;
  char *end = word + span(word, set, 0);
  *s = *end ? end + 1 : 0;
  *end = 0;
  return word;
}

static char *copy(const char *s, size_t size) {
  char *new = malloc(size + 1);
  if (!new)
    return 0;
  for (size_t i = 0; i < size; i++)
    new[i] = s[i];
  new[size] = 0;
  return new;
}
char *strdup(const char *s) { return copy(s, length(s)); }
char *strndup(const char *s, size_t max) { return copy(s, length_within(s, max)); }

/* The messages for errors and signals are implementation-defined, so the string is arbitrary. */
static char *message(void) {
  static char text[64];
  __model_bytes(text, sizeof text - 1);
  return text;
}
int __xpg_strerror_r(int error, char *to, size_t size); /* the XSI strerror_r() */
REAL(strerror)
REAL(strsignal)
REAL(__xpg_strerror_r)
char *strerror(int error) { return (void)error, COMPUTED(strerror, (error), message()); }
char *strsignal(int number) { return (void)number, COMPUTED(strsignal, (number), message()); }
static int write_message(char *to, size_t size) {
  const int failure = __VERIFIER_nondet_bool() ? EINVAL : ERANGE;
  if (size == 0)
    return failure;
  __model_text(to, size);
  return __VERIFIER_nondet_bool() ? failure : 0;
}
int __xpg_strerror_r(int error, char *to, size_t size) {
  return (void)error, COMPUTED(__xpg_strerror_r, (error, to, size), write_message(to, size));
}
#ifdef __MODEL_GIVES_MESSAGE
char *strerror_r(int error, char *to, size_t size) {
  if (__VERIFIER_nondet_bool())
    return message();
  (void)COMPUTED(__xpg_strerror_r, (error, to, size), write_message(to, size));
  return to;
}
#else
int strerror_r(int error, char *to, size_t size) {
  return (void)error, COMPUTED(__xpg_strerror_r, (error, to, size), write_message(to, size));
}
#endif
void explicit_bzero(void *to, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = 0;
}
char *strcasestr(const char *s, const char *word) {
  (void)length(word);
  for (;; s++) {
    size_t i = 0;
    while (word[i] && (s[i] == word[i] ||
                       ((s[i] ^ word[i]) == 32 && (s[i] | 32) >= 'a' && (s[i] | 32) <= 'z')))
      i++;
    if (!word[i])
      return (char *)s;
    if (!*s)
      return 0;
  }
}

/* The order is nondeterministic if the strings first differ at a digit. */
static int compare_versions(const char *a, const char *b) {
  const unsigned char *x = (const unsigned char *)a, *y = (const unsigned char *)b;
  while (*x && *x == *y)
    x++, y++;
  if (*x == *y)
    return 0;
  const _Bool is_digit_x = *x >= '0' && *x <= '9', is_digit_y = *y >= '0' && *y <= '9';
  if (!is_digit_x && !is_digit_y)
    return *x < *y ? -1 : 1;
  return __VERIFIER_nondet_bool() ? -1 : 1;
}
int strverscmp(const char *a, const char *b) { return __model_sign(compare_versions(a, b)); }
static const char *file_name(const char *path) {
  const char *name = path;
  for (; *path; path++)
    if (*path == '/')
      name = path + 1;
  return name;
}
char *basename(const char *path) { return (char *)file_name(path); }

/* Variants for -D_FORTIFY_SOURCE. */
char *__strcpy_chk(char *to, const char *from, size_t capacity) {
  copy_text(to, from);
  return to;
}
char *__stpcpy_chk(char *to, const char *from, size_t capacity) { return copy_text(to, from); }
char *__strcat_chk(char *to, const char *from, size_t capacity) {
  copy_text(to + length(to), from);
  return to;
}
void *__memcpy_chk(void *to, const void *from, size_t size, size_t capacity) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = ((const char *)from)[i];
  return to;
}
void *__memset_chk(void *to, int c, size_t size, size_t capacity) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = (char)c;
  return to;
}
void __explicit_bzero_chk(void *to, size_t size, size_t capacity) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = 0;
}
