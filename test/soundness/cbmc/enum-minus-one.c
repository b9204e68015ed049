// case: Arithmetic on an enum is unsigned.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
enum e { A, B, C };
int main(void) {
  enum e BUG(e = A, e = B);
  assert(e - 1 < 2);
}
