// case: memcmp() reads the padding of a long double.
// property: uninitialized
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  long double a, b; a = 1; b = 1;
if (memcmp(&a, &b, sizeof a)) puts("differ");
  return 0;
}
