// case: memcpy() needs valid pointers even for no bytes.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
#include <string.h>
char a[4], b[4];
int main(void) {
  char *from = BUG(0, b);
  size_t n = a[0];
  memcpy(a, from, n);
}
