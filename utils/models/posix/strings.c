/* SPDX-License-Identifier: Apache-2.0 */
/* <strings.h> */
#include "models.h"
#include <strings.h>

static int lower(char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : (unsigned char)c; }
static int compare(const char *a, const char *b, size_t max) {
  for (size_t i = 0;;) {
    EIGHT_TIMES(if (i == max) return 0;
                if (lower(a[i]) != lower(b[i])) return lower(a[i]) - lower(b[i]);
                if (!a[i]) return 0; i++;)
  }
}

REAL(strcasecmp)
REAL(strncasecmp)
REAL(bcmp)
int strcasecmp(const char *a, const char *b) {
  return COMPARED(strcasecmp, (a, b), compare(a, b, (size_t)-1));
}
int strncasecmp(const char *a, const char *b, size_t max) {
  return COMPARED(strncasecmp, (a, b, max), compare(a, b, max));
}
static int differ(const void *a, const void *b, size_t size) {
  for (size_t i = 0; i < size; i++)
    if (((const char *)a)[i] != ((const char *)b)[i])
      return __VERIFIER_nondet_bool() ? -1 : 1;
  return 0;
}
int bcmp(const void *a, const void *b, size_t size) {
  return COMPARED(bcmp, (a, b, size), differ(a, b, size));
}
void bcopy(const void *from, void *to, size_t size) {
  const char *f = from;
  char *t = to;
  if (t < f)
    for (size_t i = 0; i < size; i++)
      t[i] = f[i];
  else
    for (; size > 0; size--)
      t[size - 1] = f[size - 1];
}
void bzero(void *to, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((char *)to)[i] = 0;
}
static int first_bit(unsigned long long value) {
  int place = 1;
  if (!value)
    return 0;
  for (int half = 32; half; half /= 2)
    if (!(value & ((1ull << half) - 1)))
      value >>= half, place += half;
  return place;
}
int ffs(int value) { return first_bit((unsigned)value); }
int ffsl(long value) { return first_bit((unsigned long)value); }
int ffsll(long long value) { return first_bit((unsigned long long)value); }
char *index(const char *s, int c) {
  for (;; s++) {
    if (*s == (char)c)
      return (char *)s;
    if (!*s)
      return 0;
  }
}
char *rindex(const char *s, int c) {
  const char *last = 0;
  for (;; s++) {
    if (*s == (char)c)
      last = s;
    if (!*s)
      return (char *)last;
  }
}
