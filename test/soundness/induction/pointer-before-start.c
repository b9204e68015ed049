// case: A loop ends with a pointer before the array.
// property: assert
// provers: invariants
// RUN: %faulty %s
#include <assert.h>
int a[100], done;
int main(void) {
  for (int *p = a + 99; p >= a; p--)
    *p = 0;
  assert(BUG(done, !done));
}
