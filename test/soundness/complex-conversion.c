// case: A complex value does not fit a complex integer.
// property: float-conversion
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  _Complex double z = 1e30;
_Complex int k = z; printf("%d\n", __real__ k);
  return 0;
}
