// case: A terminator is overwritten through a pointer from a union.
// property: valid-deref
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  _Alignas(4) char b[4] = "abc"; union { char *c; int *i; } u;
u.c = b; int *w = u.i; *w = 0x41414141;
printf("%zu\n", strlen(b));
  return 0;
}
