// case: An allocation larger than the address space fails even if memory is plentiful.
// property: null-dereference
// input: -3
// provers: shapes,cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
int main(void) {
  long n;
  if (scanf("%ld", &n) != 1 || BUG(n == 0, n < 1) || n > 9)
    return 0;
  char *p = malloc(n);
  *p = 1;
  free(p);
}
