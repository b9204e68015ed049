// case: NaN passes a range test and is converted to an index.
// property: valid-deref
// input: nan
// provers: shapes,cbmc
// RUN: %faulty %s
#include <stdio.h>
static long counts[5];
int main(void) {
  float x;
  if (scanf("%f", &x) == 1 && BUG(!(x < 0 || x > 4), x >= 0 && x <= 4))
    counts[(int)x] = 1;
}
