// case: A loop writes the padding of a struct.
// property: assert
// provers: invariants
// RUN: %faulty %s
#include <assert.h>
struct s {
  char c;
  int i;
} g;
int main(void) {
  unsigned char *p = (unsigned char *)&g;
  for (int i = 0; i < 100; i++)
    p[1]++;
  assert(BUG(p[1] < 50, p[1] < 256));
}
