// Strings are trimmed, split and copied by hand into blocks that are just large enough.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination
// flaw 1: valid-deref
// flaw 2: valid-deref
// flaw 3: uninitialized
// input:  key = \\\\ \n
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
static char *trimmed(char *s) {
  while (isspace((unsigned char)*s))
    s++;
  size_t n = strlen(s);
  while (n > 0 && isspace((unsigned char)s[n - 1]))
    n--;
  s[n] = 0;
  return s;
}
static char *escaped(const char *s) {
  char *new = malloc(2 * strlen(s) + (FLAW != 1)), *to = new;
  for (; *s; s++) {
    if (*s == '\\')
      *to++ = '\\';
    *to++ = *s;
  }
  if (FLAW != 3)
    *to = 0;
  return new;
}
int main(void) {
  for (char line[64]; fgets(line, sizeof line, stdin);) {
    char *equals = strchr(line, '=');
    if (!equals)
      continue;
    *equals = 0;
    char *value = escaped(trimmed(equals + 1));
    const char *key = trimmed(line);
    char *both = malloc(strlen(key) + strlen(value) + (FLAW == 2 ? 2 : 3));
    sprintf(both, "%s: %s", key, value);
    puts(both);
    free(both), free(value);
  }
}
