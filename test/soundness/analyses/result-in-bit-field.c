// case: A bit-field truncates the result that signals failure.
// property: uninitialized
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
int get(int *p) {
  if (rand())
    return 2;
  *p = 1;
  return 0;
}
int main(void) {
  struct {
    unsigned BUG(err : 1, err);
  } s = {0};
  int x;
  if ((s.err = get(&x)) == 0) {
    if (x)
      puts("x");
  }
}
