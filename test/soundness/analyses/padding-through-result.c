// case: Padding is read through a returned pointer.
// property: uninitialized
// RUN: %faulty %s
#include <stdio.h>
struct S {
  char c;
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
