// case: An element of a literal reads the assigned struct.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
struct p {
  int a, b;
};
int main(void) {
  struct p s = {1, 2};
  s = (struct p[]){{s.b, s.a}}[0];
  assert(s.b == BUG(2, 1));
}
