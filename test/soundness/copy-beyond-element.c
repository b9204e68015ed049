// case: memcpy() reads the uninitialized neighbor of its source.
// property: uninitialized
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  int a[2], b[2]; a[0] = 1;
memcpy(b, &a[0], sizeof b);
if (b[1]) puts("x");
  return 0;
}
