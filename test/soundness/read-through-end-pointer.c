// case: Uninitialized characters are read through the end pointer of strtol().
// property: uninitialized
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char b[16], *e; strcpy(b, "12");
strtol(b, &e, 10);
if (e[1] == 'x') puts("x");
  return 0;
}
