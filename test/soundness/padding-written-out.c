// case: write() reads the padding of a struct.
// property: uninitialized
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
struct S { char c; int i; };
int main(void) {
  struct S s; s.c = 1; s.i = 2;
write(1, &s, sizeof s);
  return 0;
}
