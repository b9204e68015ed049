// case: The sign of a NaN depends on the machine.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
#include <stdint.h>
#include <string.h>
int main(void) {
  double z = 0, n = BUG(z / z, z / 2);
  uint64_t b;
  memcpy(&b, &n, 8);
  assert(!(b >> 63));
}
