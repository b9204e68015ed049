// case: Two frames together exceed the stack.
// property: stack-overflow
// provers: cbmc,none
// RUN: %faulty %s
#include <stdio.h>
static void inner(void) {
  char b[BUG(5, 1) << 20];
  b[0] = 0;
  puts(b);
}
int main(void) {
  char a[4 << 20];
  a[0] = 0;
  inner();
}
