/* SPDX-License-Identifier: Apache-2.0 */
/* <wchar.h> and the multibyte functions of <stdlib.h>. Bytes below 128 are ASCII. Other bytes
 * depend on the locale and convert nondeterministically. */
#include "models.h"
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <wchar.h>

static size_t length(const wchar_t *s) {
  for (size_t n = 0;;) {
    EIGHT_TIMES(if (!s[n]) return n; n++;)
  }
}
static int compare(const wchar_t *a, const wchar_t *b, size_t max) {
  for (size_t i = 0;;) {
    EIGHT_TIMES(if (i == max) return 0; if (a[i] != b[i]) return a[i] < b[i] ? -1 : 1;
                if (!a[i]) return 0; i++;)
  }
}
static void copy(wchar_t *to, const wchar_t *from, size_t count) {
  for (size_t i = 0; i < count; i++)
    to[i] = from[i];
}

size_t wcslen(const wchar_t *s) { return length(s); }
REAL(wcscmp)
REAL(wcsncmp)
int wcscmp(const wchar_t *a, const wchar_t *b) {
  return COMPARED(wcscmp, (a, b), compare(a, b, (size_t)-1));
}
int wcsncmp(const wchar_t *a, const wchar_t *b, size_t max) {
  return COMPARED(wcsncmp, (a, b, max), compare(a, b, max));
}
wchar_t *wcscpy(wchar_t *__restrict to, const wchar_t *__restrict from) {
  copy(to, from, length(from) + 1);
  return to;
}
wchar_t *wcscat(wchar_t *__restrict to, const wchar_t *__restrict from) {
  copy(to + length(to), from, length(from) + 1);
  return to;
}
wchar_t *wcsncpy(wchar_t *__restrict to, const wchar_t *__restrict from, size_t size) {
  size_t i = 0;
  for (; i < size && from[i]; i++)
    to[i] = from[i];
  for (; i < size; i++)
    to[i] = 0;
  return to;
}
wchar_t *wcsncat(wchar_t *__restrict to, const wchar_t *__restrict from, size_t max) {
  wchar_t *end = to + length(to);
  for (; max > 0 && *from; max--)
    *end++ = *from++;
  *end = 0;
  return to;
}
wchar_t *wcschr(const wchar_t *s, wchar_t c) {
  for (;; s++) {
    if (*s == c)
      return (wchar_t *)s;
    if (!*s)
      return 0;
  }
}
wchar_t *wcsrchr(const wchar_t *s, wchar_t c) {
  for (size_t n = length(s) + 1; n > 0; n--)
    if (s[n - 1] == c)
      return (wchar_t *)s + n - 1;
  return 0;
}
wchar_t *wcsdup(const wchar_t *s) {
  const size_t size = length(s) + 1;
  wchar_t *new = malloc(size * sizeof *new);
  if (new)
    copy(new, s, size);
  return new;
}
wchar_t *wmemcpy(wchar_t *__restrict to, const wchar_t *__restrict from, size_t size) {
  copy(to, from, size);
  return to;
}
wchar_t *wmemset(wchar_t *to, wchar_t c, size_t size) {
  for (size_t i = 0; i < size; i++)
    to[i] = c;
  return to;
}

int wcscoll(const wchar_t *a, const wchar_t *b) {
  return COMPARED(wcscmp, (a, b), compare(a, b, (size_t)-1));
}
size_t wcsnlen(const wchar_t *s, size_t max) {
  for (size_t n = 0;; n++)
    if (n == max || !s[n])
      return n;
}
static size_t span(const wchar_t *s, const wchar_t *set, _Bool inside) {
  size_t n = 0;
  for (; s[n]; n++) {
    const wchar_t *found = set;
    while (*found && *found != s[n])
      found++;
    if ((*found != 0) != inside)
      break;
  }
  return n;
}
size_t wcsspn(const wchar_t *s, const wchar_t *set) { return span(s, set, 1); }
size_t wcscspn(const wchar_t *s, const wchar_t *set) { return span(s, set, 0); }
wchar_t *wcspbrk(const wchar_t *s, const wchar_t *set) {
  s += span(s, set, 0);
  return *s ? (wchar_t *)s : 0;
}
wchar_t *wcsstr(const wchar_t *s, const wchar_t *word) {
  for (;; s++) {
    size_t i = 0;
    while (word[i] && s[i] == word[i])
      i++;
    if (!word[i])
      return (wchar_t *)s;
    if (!*s)
      return 0;
  }
}
wchar_t *wcstok(wchar_t *__restrict s, const wchar_t *__restrict set, wchar_t **__restrict rest) {
  s = s ? s : *rest;
  if (!s) {
    errno = EINVAL;
    return 0;
  }
  s += span(s, set, 1);
  if (!*s) {
    *rest = 0;
    return 0;
  }
  wchar_t *end = s + span(s, set, 0);
  *rest = *end ? end + 1 : 0;
  *end = 0;
  return s;
}
wchar_t *wmemmove(wchar_t *to, const wchar_t *from, size_t size) {
  if (to < from)
    copy(to, from, size);
  else
    for (; size > 0; size--)
      to[size - 1] = from[size - 1];
  return to;
}
int wmemcmp(const wchar_t *a, const wchar_t *b, size_t size) {
  for (size_t i = 0; i < size; i++)
    if (a[i] != b[i])
      return __model_sign(a[i] < b[i] ? -1 : 1);
  return 0;
}
wchar_t *wmemchr(const wchar_t *s, wchar_t c, size_t size) {
  for (size_t i = 0; i < size; i++)
    if (s[i] == c)
      return (wchar_t *)s + i;
  return 0;
}
static int width_of(wchar_t c) {
  return c == 0 ? 0 : c < 32 || c == 127 ? -1 : c < 127 ? 1 : (int)__model_within(-1, 2);
}
int wcwidth(wchar_t c) { return width_of(c); }
int wcswidth(const wchar_t *s, size_t max) {
  int width = 0;
  for (size_t i = 0; i < max && s[i]; i++) {
    const int one = width_of(s[i]);
    if (one < 0)
      return -1;
    width += one;
  }
  return width;
}

/* Numbers are narrowed to bytes and parsed by the models in stdlib.c. */
enum { max_narrowed = 128 };
static void narrow(const wchar_t *s, char *to) {
  int i = 0;
  for (; i < max_narrowed - 1 && s[i] > 0 && s[i] < 128; i++)
    to[i] = (char)s[i];
  BEYOND(i == max_narrowed - 1, wide_strings_of_127_or_more_characters);
  to[i] = 0;
}
#define NUMBER(type, name, read, ...)                                               \
  type name(const wchar_t *__restrict s, wchar_t **__restrict end, ##__VA_ARGS__) { \
    char text[max_narrowed], *after = text;                                         \
    narrow(s, text);                                                                \
    const type value = (type)read;                                                  \
    if (end)                                                                        \
      *end = (wchar_t *)s + (after - text);                                         \
    return value;                                                                   \
  }
NUMBER(long, wcstol, __model_integer(text, &after, base, LONG_MIN, LONG_MAX), int base)
NUMBER(long long, wcstoll, __model_integer(text, &after, base, LLONG_MIN, LLONG_MAX), int base)
NUMBER(unsigned long, wcstoul, __model_unsigned(text, &after, base, ULONG_MAX), int base)
NUMBER(unsigned long long, wcstoull, __model_unsigned(text, &after, base, ULLONG_MAX), int base)
NUMBER(intmax_t, wcstoimax, __model_integer(text, &after, base, INTMAX_MIN, INTMAX_MAX), int base)
NUMBER(uintmax_t, wcstoumax, __model_unsigned(text, &after, base, UINTMAX_MAX), int base)
NUMBER(double, wcstod, __model_floating(text, &after))
NUMBER(float, wcstof, __model_floating(text, &after))
NUMBER(long double, wcstold, __model_floating(text, &after))

/* Multibyte characters. */

static size_t decode(wchar_t *to, const char *from, size_t size) {
  if (size == 0)
    return (size_t)-2;
  if ((unsigned char)*from < 128) {
    if (to)
      *to = *from;
    return *from != 0;
  }
  const long length = __model_within(-2, 6);
  if (length == -1 || length == 0) {
    errno = EILSEQ;
    return (size_t)-1;
  }
  if (length < 0 || (size_t)length > size)
    return (size_t)-2;
  if (to)
    *to = (wchar_t)__model_within(128, 0x10ffff);
  return (size_t)length;
}
static size_t encode(char *to, wchar_t c) {
  if (c >= 0 && c < 128) {
    if (to)
      *to = (char)c;
    return 1;
  }
  const size_t length = (size_t)__model_within(0, 6);
  if (length == 0) {
    errno = EILSEQ;
    return (size_t)-1;
  }
  if (to)
    __model_bytes(to, length);
  return length;
}
size_t __ctype_get_mb_cur_max(void) { return (size_t)__model_within(1, 6); }
int mbsinit(const mbstate_t *state) { return !state || ((void)*state, __VERIFIER_nondet_bool()); }
size_t mbrtowc(wchar_t *__restrict to, const char *__restrict from, size_t size,
               mbstate_t *__restrict state) {
  return from ? decode(to, from, size) : 0;
}
size_t mbrlen(const char *__restrict from, size_t size, mbstate_t *__restrict state) {
  return from ? decode(0, from, size) : 0;
}
static int short_length(size_t length) { return length == (size_t)-2 ? -1 : (int)length; }
int mbtowc(wchar_t *__restrict to, const char *__restrict from, size_t size) {
  return from ? short_length(decode(to, from, size)) : 0;
}
int mblen(const char *from, size_t size) { return from ? short_length(decode(0, from, size)) : 0; }
size_t wcrtomb(char *__restrict to, wchar_t c, mbstate_t *__restrict state) {
  return to ? encode(to, c) : 1;
}
int wctomb(char *to, wchar_t c) { return to ? (int)encode(to, c) : 0; }
wint_t btowc(int c) {
  return c >= 0 && c < 128          ? (wint_t)c
         : c == EOF                 ? WEOF
         : __VERIFIER_nondet_bool() ? WEOF
                                    : (wint_t)__model_within(128, 0x10ffff);
}
int wctob(wint_t c) { return c < 128 ? (int)c : c == WEOF ? EOF : (int)__model_within(-1, 255); }

/* Multibyte strings. *FROM is advanced, and becomes null after the terminator. */
static size_t decode_text(wchar_t *to, const char **from, size_t size) {
  const size_t bytes = (size_t)-1 / 2; /* only the terminator ends the text */
  const char *s = *from;
  for (size_t count = 0;; count++) {
    if (to && count == size) {
      *from = s;
      return count;
    }
    wchar_t c = 0;
    const size_t length = decode(&c, s, bytes);
    if (length > bytes) {
      *from = to ? s : *from;
      return length == (size_t)-2 ? count : length;
    }
    if (to)
      to[count] = c;
    if (!c) {
      *from = to ? 0 : *from;
      return count;
    }
    s += length;
  }
}
static size_t encode_text(char *to, const wchar_t **from, size_t size) {
  const wchar_t *s = *from;
  for (size_t count = 0;; s++) {
    char bytes[6];
    const size_t length = encode(bytes, *s);
    if (length == (size_t)-1 || (to && count + length > size)) {
      *from = to ? s : *from;
      return length == (size_t)-1 ? length : count;
    }
    for (size_t i = 0; to && i < length; i++)
      to[count + i] = bytes[i];
    if (!*s) {
      *from = to ? 0 : *from;
      return count;
    }
    count += length;
  }
}
size_t mbstowcs(wchar_t *__restrict to, const char *from, size_t size) {
  return decode_text(to, &from, size);
}
size_t mbsrtowcs(wchar_t *__restrict to, const char **__restrict from, size_t size,
                 mbstate_t *__restrict state) {
  return decode_text(to, from, size);
}
size_t wcstombs(char *__restrict to, const wchar_t *from, size_t size) {
  return encode_text(to, &from, size);
}
size_t wcsrtombs(char *__restrict to, const wchar_t **__restrict from, size_t size,
                 mbstate_t *__restrict state) {
  return encode_text(to, from, size);
}

/* Streams. A wide character is decoded from the bytes of the stream. */
static wint_t get(FILE *f) {
  char bytes[6];
  wchar_t c = 0;
  for (size_t size = 0; size < sizeof bytes;) {
    const int byte = __model_byte(f);
    if (byte == EOF)
      return WEOF;
    bytes[size++] = (char)byte;
    const size_t length = decode(&c, bytes, size);
    if (__model_stream_fails(f, length == (size_t)-1))
      return WEOF;
    if (length != (size_t)-2)
      return (wint_t)c;
  }
  errno = EILSEQ;
  return WEOF;
}
wint_t fgetwc(FILE *f) { return get(f); }
wint_t getwc(FILE *f) { return get(f); }
wint_t getwchar(void) { return get(stdin); }
wint_t ungetwc(wint_t c, FILE *f) {
  BEYOND(c >= 128 && c != WEOF, pushing_back_a_character_that_is_not_ASCII);
  return c < 128                    ? __model_unread((int)c, f) == EOF ? WEOF : c
         : __VERIFIER_nondet_bool() ? WEOF
                                    : c;
}
wchar_t *fgetws(wchar_t *__restrict to, int size, FILE *__restrict f) {
  int count = 0;
  if (size <= 0)
    return 0;
  while (count < size - 1) {
    const wint_t c = get(f);
    if (c == WEOF && (count == 0 || (!__model_has_ended(f) && errno != EAGAIN)))
      return 0;
    if (c == WEOF)
      break;
    to[count++] = (wchar_t)c;
    if (c == '\n')
      break;
  }
  to[count] = 0;
  return to;
}
/* Returns a nonnegative value or -1. An error may show in the indicator alone. */
static int written(FILE *f) {
  if (__model_stream_fails(f, __VERIFIER_nondet_bool()) &&
      (__model_fail(0), __VERIFIER_nondet_bool()))
    return -1;
  return __model_natural();
}
wint_t fputwc(wchar_t c, FILE *f) { return written(f) < 0 ? WEOF : (wint_t)c; }
wint_t putwc(wchar_t c, FILE *f) { return written(f) < 0 ? WEOF : (wint_t)c; }
wint_t putwchar(wchar_t c) { return written(stdout) < 0 ? WEOF : (wint_t)c; }
int fputws(const wchar_t *__restrict s, FILE *__restrict f) { return (void)length(s), written(f); }
int fwide(FILE *f, int mode) { return __VERIFIER_nondet_int(); }

/* Formatted I/O. The output is an arbitrary string; an input format is narrowed to bytes. */
static int printed(FILE *f, const wchar_t *format) {
  STORES_NO_COUNT();
  (void)*format;
  return written(f);
}
int wprintf(const wchar_t *__restrict format, ...) { return printed(stdout, format); }
int fwprintf(FILE *__restrict f, const wchar_t *__restrict format, ...) {
  return printed(f, format);
}
int vwprintf(const wchar_t *__restrict format, va_list list) { return printed(stdout, format); }
int vfwprintf(FILE *__restrict f, const wchar_t *__restrict format, va_list list) {
  return printed(f, format);
}
static int print_into(wchar_t *to, size_t size, const wchar_t *format) {
  STORES_NO_COUNT();
  (void)*format;
  if (size == 0 || __VERIFIER_nondet_bool()) /* Text that does not fit may lack a terminator. */
    return __model_may_use(to, size * sizeof *to), MAY_SET_ERRNO(), -1;
  const size_t length = (size_t)__model_within(0, (long)(size < INT_MAX ? size - 1 : INT_MAX));
  __model_bytes(to, length * sizeof *to);
  to[length] = 0;
  return (int)length;
}
REAL(vswprintf)
int vswprintf(wchar_t *__restrict to, size_t size, const wchar_t *__restrict format, va_list list) {
  return COMPUTED(vswprintf, (to, size, format, list), print_into(to, size, format));
}
int swprintf(wchar_t *__restrict to, size_t size, const wchar_t *__restrict format, ...) {
  va_list list;
  va_start(list, format);
  const int result = COMPUTED(vswprintf, (to, size, format, list), print_into(to, size, format));
  va_end(list);
  return result;
}
static int scan(FILE *file, const wchar_t *wide, va_list list) {
  char format[max_narrowed];
  narrow(wide, format);
  return __model_scan(file, format, list);
}
#define SCAN(name, file, ...)                                               \
  int name(__VA_ARGS__ const wchar_t *__restrict format, ...) {             \
    va_list list;                                                           \
    va_start(list, format);                                                 \
    const int result = scan(file, format, list);                            \
    va_end(list);                                                           \
    return result;                                                          \
  }                                                                         \
  int v##name(__VA_ARGS__ const wchar_t *__restrict format, va_list list) { \
    return scan(file, format, list);                                        \
  }
SCAN(wscanf, stdin, )
SCAN(fwscanf, f, FILE *__restrict f, )
static int scan_text(const wchar_t *s, const wchar_t *wide, va_list list) {
  char text[max_narrowed], format[max_narrowed];
  narrow(s, text);
  narrow(wide, format);
  return __model_scan_text(text, format, list);
}
int vswscanf(const wchar_t *__restrict s, const wchar_t *__restrict format, va_list list) {
  return scan_text(s, format, list);
}
int swscanf(const wchar_t *__restrict s, const wchar_t *__restrict format, ...) {
  va_list list;
  va_start(list, format);
  const int result = scan_text(s, format, list);
  va_end(list);
  return result;
}
