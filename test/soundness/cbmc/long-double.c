// case: A long double has a significand of 64 bits.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
int main(void) {
  long double x = 1e20L;
  assert(BUG(x + 1 != x, x > 1));
}
