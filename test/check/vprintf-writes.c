// vprintf() writes through `%n` even if its format is not a literal, so the loop's state does not repeat.
// RUN: %transform --property termination %s -o %t.c && %explore --expect true %t.c
#include <stdarg.h>
#include <stdio.h>
static int count;
static void print(const char *format, ...) {
  va_list list;
  va_start(list, format);
  while (count < 3) {
    va_end(list);
    va_start(list, format);
    vprintf(format + 2 - count, list);
  }
  va_end(list);
}
int main(void) { print("abc%n", &count); }
