// case: qsort() needs a valid pointer even for no elements.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
#include <stdlib.h>
int a[1];
int same(const void *x, const void *y) { return 0; }
int main(void) {
  int *p = BUG(0, a);
  qsort(p, 0, sizeof *p, same);
}
