// case: The numeric value of an address is unknown.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
#include <stdint.h>
int main(void) {
  int x;
  assert(BUG((unsigned)(uintptr_t)&x < 4, (uintptr_t)&x != 0));
}
