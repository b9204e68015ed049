// case: Assigning a struct does not write its flexible array member.
// property: uninitialized
// provers: shapes
// Newer versions of Clang zero the remaining bytes, so no execution shows the fault.
// UNSUPPORTED: since-llvm-20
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
