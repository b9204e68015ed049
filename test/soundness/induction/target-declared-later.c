// case: The target of an indirect call returns a long.
// property: assert
// provers: invariants
// RUN: %faulty %s
#include <assert.h>
#include <limits.h>
long ap(long (*f)(void)) { return f(); }
long big(void) { return 1L << 32; }
int main(void) {

  for (int w = 0; w < 100; w++) {
  }
  assert(BUG(ap(big), big() >> 2) <= INT_MAX);
}
