// case: A copy of padding is uninitialized.
// property: uninitialized
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <string.h>
struct S {
  BUG(char c, int c);
  int v;
};
int main(void) {
  struct S s;
  s.c = 1;
  s.v = 2;
  unsigned char b[sizeof s];
  memcpy(b, &s, sizeof s);
  if (b[2])
    puts("x");
}
