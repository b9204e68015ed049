// case: The indices of a dropped store are evaluated in order.
// property: assert
// provers: invariants
// RUN: %faulty %s
#include <assert.h>
int g, a[100][2];
int l(void) {
  g = 1;
  return 0;
}
int r(void) {
  g = 2;
  return 0;
}
// Only a verification task is proved in one order.
void __VERIFIER_assume(int holds) {}
int main(void) {
  __VERIFIER_assume(1);
  for (int i = 0; i < 100; i++)
    a[i][0] = 0;
  a[l()][r()] = 1;
  assert(BUG(g == 1, g == 2));
}
