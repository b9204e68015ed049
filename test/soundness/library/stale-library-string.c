// case: The result of strerror() is used after the next call.
// property: valid-deref
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char *a = strerror(-2);
  char *b = strerror(-3);
  putchar(*a);
  putchar(*b);
  return 0;
}
