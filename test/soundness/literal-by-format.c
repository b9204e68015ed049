// case: %n writes to a string literal.
// property: valid-deref
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char *s = "abc";
printf("x%hhn\n", s);
  return 0;
}
