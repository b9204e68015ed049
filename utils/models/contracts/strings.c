/* SPDX-License-Identifier: Apache-2.0 */
/* Contracts for <string.h>, <strings.h> and <ctype.h>. */
#include "contracts.h"
#define __NO_CTYPE 1
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

void __model_invalid_argument(void) { __shape_require(0); }
void __model_overlap(void) { __shape_require(0); }

size_t strlen(const char *text) { return __shape_length(text); }
size_t strnlen(const char *text, size_t max) { return __shape_length_up_to(text, max); }

char *strcpy(char *to, const char *from) {
  __shape_apart(to, from);
  __shape_write_text(to, __shape_length(from));
  return to;
}
char *stpcpy(char *to, const char *from) {
  const size_t length = __shape_length(from);
  __shape_apart(to, from);
  __shape_write_text(to, length);
  return to + length;
}
char *strncpy(char *to, const char *from, size_t size) {
  const size_t length = __shape_length_up_to(from, size);
  __shape_apart(to, from);
  if (length == size) {
    __model_bytes(to, size);
  } else {
    __shape_write_text(to, length);
    __builtin_memset(to + length, 0, size - length);
  }
  return to;
}
char *strcat(char *to, const char *from) {
  __shape_apart(to, from);
  __shape_write_text(to + __shape_length(to), __shape_length(from));
  return to;
}
char *strncat(char *to, const char *from, size_t max) {
  __shape_apart(to, from);
  __shape_write_text(to + __shape_length(to), __shape_length_up_to(from, max));
  return to;
}

#define NEW_STRING(length_of)        \
  const size_t length = length_of;   \
  char *new = malloc(length + 1);    \
  if (new)                           \
    __shape_write_text(new, length); \
  return new
char *strdup(const char *text) { NEW_STRING(__shape_length(text)); }
char *strndup(const char *text, size_t max) { NEW_STRING(__shape_length_up_to(text, max)); }

/* Returns the result of a string comparison. It can be 0 only if the strings have the same length.
 */
#define ORDER(length_of_a, length_of_b)                \
  const size_t one = length_of_a, other = length_of_b; \
  const int order = __VERIFIER_nondet_int();           \
  if (!order)                                          \
    AT_MOST(one, other), AT_MOST(other, one);          \
  return order
int strcmp(const char *a, const char *b) { ORDER(__shape_length(a), __shape_length(b)); }
int strcasecmp(const char *a, const char *b) { ORDER(__shape_length(a), __shape_length(b)); }
int strncmp(const char *a, const char *b, size_t max) {
  ORDER(__shape_length_up_to(a, max), __shape_length_up_to(b, max));
}
int strncasecmp(const char *a, const char *b, size_t max) {
  ORDER(__shape_length_up_to(a, max), __shape_length_up_to(b, max));
}
int strcoll(const char *a, const char *b) {
  return __shape_length(a), __shape_length(b), __VERIFIER_nondet_int();
}
int memcmp(const void *a, const void *b, size_t size) {
  return __model_reads(a, size), __model_reads(b, size), __VERIFIER_nondet_int();
}

/* Returns null or the start of a substring of SIZE characters. */
#define SOMEWHERE(text, size)                                  \
  const long last = (long)__shape_length(text) - (long)(size); \
  return MAYBE() ? 0 : (char *)text + __shape_between(0, last)
#define FIND(text, c)                           \
  if (!(unsigned char)c)                        \
    return (char *)text + __shape_length(text); \
  SOMEWHERE(text, 1)
char *strchr(const char *text, int c) { FIND(text, c); }
char *strrchr(const char *text, int c) { FIND(text, c); }
char *strstr(const char *text, const char *part) { SOMEWHERE(text, __shape_length(part)); }
char *strpbrk(const char *text, const char *set) {
  __shape_length(set);
  SOMEWHERE(text, 1);
}
void *memchr(const void *from, int c, size_t size) {
  __model_reads(from, size);
  return MAYBE() ? 0 : (char *)from + __shape_between(0, (long)size - 1);
}
size_t strspn(const char *text, const char *set) {
  return __shape_length(set), UP_TO(__shape_length(text));
}
size_t strcspn(const char *text, const char *set) {
  return __shape_length(set), UP_TO(__shape_length(text));
}

static char *next_token(char *text, const char *set, char **rest) {
  if (!text)
    text = *rest;
  __shape_length(set);
  const long length = (long)__shape_length(text);
  *rest = text + length;
  if (MAYBE())
    return 0;
  const long begin = __shape_between(0, length - 1);
  if (MAYBE()) {
    const long end = __shape_between(begin + 1, length - 1);
    __shape_write_text(text + end, 0);
    *rest = text + end + 1;
  }
  return text + begin;
}
char *strtok(char *text, const char *set) {
  static char *rest_of_text;
  return next_token(text, set, &rest_of_text);
}
char *strtok_r(char *text, const char *set, char **rest) { return next_token(text, set, rest); }
char *strsep(char **rest, const char *set) {
  char *const text = *rest;
  if (!text)
    return 0;
  __shape_length(set);
  const long length = (long)__shape_length(text);
  *rest = 0;
  if (MAYBE()) {
    const long end = __shape_between(0, length - 1);
    text[end] = 0;
    *rest = text + end + 1;
  }
  return text;
}

char *strerror(int number) { TRANSIENT_STRING(1023); }
char *strsignal(int number) { TRANSIENT_STRING(1023); }

/* Character classes are those of ASCII, as in a UTF-8 locale. glibc's tables cover -128 to 255. */
#define CLASS(name, ...)                                 \
  int(name)(int c) {                                     \
    REQUIRE(c >= -128 && c <= 255);                      \
    switch (c) {                                         \
      __VA_ARGS__ return (int)__shape_between(1, 65535); \
    default:                                             \
      return 0;                                          \
    }                                                    \
  }
#define DIGITS case '0' ... '9':
#define UPPER case 'A' ... 'Z':
#define LOWER case 'a' ... 'z':
CLASS(isdigit, DIGITS)
CLASS(isupper, UPPER)
CLASS(islower, LOWER)
CLASS(isalpha, UPPER LOWER)
CLASS(isalnum, DIGITS UPPER LOWER)
CLASS(isxdigit, DIGITS case 'A' ... 'F' : case 'a' ... 'f' :)
CLASS(isspace, case '\t' ... '\r' : case ' ' :)
CLASS(isblank, case '\t' : case ' ' :)
CLASS(isprint, case ' ' ... '~' :)
CLASS(isgraph, case '!' ... '~' :)
CLASS(iscntrl, case 0 ... 31 : case 127 :)
CLASS(ispunct, case '!' ... '/' : case ':' ... '@' : case '[' ... '`' : case '{' ... '~' :)
/* glibc maps a negative character to its unsigned value. */
#define SAME_LETTER(c) (c < -1 && c >= -128 && MAYBE() ? c + 256 : c)
int(tolower)(int c) { return c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : SAME_LETTER(c); }
int(toupper)(int c) { return c >= 'a' && c <= 'z' ? c - ('a' - 'A') : SAME_LETTER(c); }
