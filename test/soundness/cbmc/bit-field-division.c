// case: A compound assignment computes in the promoted type.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
int main(void) {
  struct {
    unsigned a : 3;
  } s = {6};
  int m = -2;
  s.a /= m;
  assert(BUG(s.a != 5, s.a == 5));
}
