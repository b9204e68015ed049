// realloc() does not fail by default if the program then exits through its own function.
// RUN: %check --engine shapes --property valid-memtrack %s
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

static void fatal(const char *what, ...) {
  va_list more;
  va_start(more, what);
  vfprintf(stderr, what, more);
  va_end(more);
  exit(3);
}

int main(void) {
  char *text = malloc(4);
  if (!text)
    fatal("no memory\n");
  text = realloc(text, 400);
  if (!text)
    fatal("no memory\n");
  free(text);
  return 0;
}
