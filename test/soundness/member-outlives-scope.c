// case: A pointer to a member array outlives the struct.
// property: valid-deref
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
struct S { char b[8]; };
int main(void) {
  char *p;
{ struct S s = {"abc"}; p = s.b; }
putchar(p[0]);
  return 0;
}
