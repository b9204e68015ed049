// case: A typedef lowers the alignment of a pointee.
// property: alignment
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
typedef int __attribute__((aligned(1))) uint_u;
int main(void) {
  _Alignas(8) char b[16] = {0}; uint_u *u = (uint_u *)(b + 1);
int *p = u; *p = 1;
  return 0;
}
