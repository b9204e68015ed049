// case: A misaligned pointer is copied as bytes.
// property: alignment
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  _Alignas(8) char b[16] = {0}; char *c = b + 1; int *p = 0;
void *to = &p, *from = &c; memcpy(to, from, sizeof p);
*p = 1;
  return 0;
}
