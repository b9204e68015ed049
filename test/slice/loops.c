// An irrelevant endless loop is removed, unless non-termination must be preserved.
// RUN: %reduce --slice %s -o %t.i && %clang -w %t.i -o %t && %not --crash %t
// RUN: %reduce --slice --slice-loops all %s -o - | %FileCheck %s
// RUN: %transform --property valid-memtrack --slice %s -o - | %FileCheck %s
// CHECK: while (odd)
// CHECK: odd += 2
#include <stdlib.h>
void reach_error(void) { __builtin_trap(); }
int main(void) {
  unsigned odd = 1;
  void *block = malloc(1);
  while (odd)
    odd += 2;
  reach_error();
}
