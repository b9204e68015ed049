// case: The result of a function that returned none is used.
// property: uninitialized
// provers: shapes,cbmc,none
// RUN: %faulty %s
#include <stdio.h>
static int odd(int x) {
  if (x & 1)
    return 1;
  BUG(, return 0);
}
int main(void) {
  if (odd(2))
    puts("odd");
}
