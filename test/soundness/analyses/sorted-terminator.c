// case: Sorting moves the terminator.
// property: division-by-zero
// provers: shapes
// RUN: %faulty %s
#include <stdlib.h>
int cmp(const void *a, const void *b) { return *(const unsigned char *)a - *(const unsigned char *)b; }
int main(void) {
  unsigned char a[2];
  BUG(a[1] = 0, a[1] = a[0] = 1);
  a[0] = 5;
  qsort(a, 2, 1, cmp);
  return 10 / a[0];
}
