// case: The result of memset() reaches other members.
// property: uninitialized
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <string.h>
struct S {
  int a, b;
};
int main(void) {
  BUG(struct S s, struct S s = {0});
  struct S *p = memset(&s.a, 0, sizeof s.a);
  if (p->b)
    puts("x");
}
