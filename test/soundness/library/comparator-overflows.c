// case: A comparator overflows only for elements that are not adjacent.
// property: no-overflow
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
static int cmp(const void *a, const void *b) { return *(int *)a - *(int *)b; }
int main(void) {
  int a[] = {-2000000000, 0, 2000000000, 2000000001};
  qsort(a, 4, sizeof *a, cmp);
  return 0;
}
