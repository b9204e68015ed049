// case: qsort() gets an element size that is not a multiple of the alignment.
// property: alignment
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
static int cmp(const void *a, const void *b) { return *(const int *)a > *(const int *)b; }
int main(void) {
  int a[5] = {5, 4, 3, 2, 1};
qsort(a, sizeof(int), 3, cmp);
  return 0;
}
