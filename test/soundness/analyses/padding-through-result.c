// case: Padding is read through a returned pointer.
// property: uninitialized
// provers: none
// RUN: %faulty %s
#include <stdio.h>
struct S {
  BUG(char c, int c);
  int v;
};
void *data(struct S *s) { return s; }
int main(void) {
  struct S s;
  s.c = 1;
  s.v = 2;
  unsigned char *b = data(&s);
  if (b[2])
    puts("x");
}
