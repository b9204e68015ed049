// case: Assigning a struct does not write its flexible array member.
// property: uninitialized
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
struct S {
  int n;
  char c;
  char d[];
};
int main(void) {
  struct S *p = malloc(sizeof *p);
  if (!p)
    return 0;
  *p = (struct S){rand(), 1};
  if (BUG(p->d[1], p->c))
    puts("x");
  free(p);
}
