// case: The size of an array parameter frees memory.
// property: valid-free
// provers: shapes
// RUN: %faulty %s
#include <stdlib.h>
char *g;
int drop(void) {
  free(g);
  return 1;
}
void f(int a[BUG(drop(), 1)]) {}
int main(void) {
  int a[1];
  g = malloc(4);
  f(a);
  free(g);
}
