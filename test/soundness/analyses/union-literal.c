// case: A compound literal initializes part of a union.
// property: uninitialized
// provers: shapes
// Newer versions of Clang zero the remaining bytes, so no execution shows the fault.
// UNSUPPORTED: since-llvm-20
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
union V {
  char c;
  long l;
};
int main(void) {
  union V u;
  u = (union V){BUG(.c =, .l =) rand()};
  if (u.l > 1000)
    puts("x");
}
