// Small string helpers, each applied to the first argument.
#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* Removes blanks at both ends. */
static char *trim(char *s) {
  while (isspace((unsigned char)*s))
    s++;
  size_t n = strlen(s);
  while (n > 0 && isspace((unsigned char)s[n - 1]))
    n--;
  s[n] = '\0';
  return s;
}

static void reverse(char *s) {
  size_t n = strlen(s);
  for (size_t i = 0; i < n / 2; i++) {
    char c = s[i];
    s[i] = s[n - 1 - i];
    s[n - 1 - i] = c;
  }
}

static int starts_with(const char *s, const char *prefix) {
  while (*prefix)
    if (*s++ != *prefix++)
      return 0;
  return 1;
}

static unsigned count_char(const char *s, char c) {
  unsigned n = 0;
  for (; *s; s++)
    n += *s == c;
  return n;
}

int main(int argc, char **argv) {
  char buffer[32];
  if (argc < 2)
    return 0;
  strncpy(buffer, argv[1], sizeof buffer - 1);
  buffer[sizeof buffer - 1] = '\0';
  char *s = trim(buffer);
  assert(!isspace((unsigned char)s[0]));
  printf("trimmed: '%s'\n", s);
  reverse(s);
  printf("reversed: '%s'\n", s);
  printf("%u times 'e'\n", count_char(s, 'e'));
  if (starts_with(s, "--"))
    puts("its end looked like an option");
  return 0;
}
