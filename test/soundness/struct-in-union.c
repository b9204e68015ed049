// case: Assigning one member of a struct in a union does not initialize the other.
// property: uninitialized
// provers: cbmc,shapes
// RUN: %faulty %s
#include <stdio.h>
int main(void) {
  union {
    struct {
      short x, y;
    } point;
    short tag;
  } u;
  u.point.x = 1;
  if (u.point.BUG(y, x))
    puts("set");
}
