// case: A floating-point value does not fit the integer type.
// property: float-conversion
// input: 50000
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
int main(void) {
  float x;
  if (scanf("%f", &x) == 1 && x > 0 && x < BUG(1e5, 1e4))
    printf("%d", (short)x);
}
