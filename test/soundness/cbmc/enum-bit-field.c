// case: An enum bit-field is promoted to int.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
enum e { A, B, C };
int main(void) {
  struct {
    enum e k : 4;
  } s = {B};
  int m = -1;
  assert(BUG(s.k<m, s.k> m));
}
