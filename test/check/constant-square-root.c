// The square root of a constant has the C library's value in each floating type.
// REQUIRES: cbmc
// RUN: %clang -fno-builtin %s -lm -o %t && %t
// RUN: %check --engine cbmc --property assert %s
#include <assert.h>
#include <math.h>
int main(void) {
  assert(sqrtf(2) == 0x1.6a09e6p0f);
  assert(sqrt(2) == 0x1.6a09e667f3bcdp0);
  assert(sqrtl(0x7fffffffffffffff) > 3037000499 && sqrtl(0x7fffffffffffffff) < 3037000500);
}
