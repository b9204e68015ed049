// case: An unsigned offset wraps around the address space.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
#include <string.h>
char a[4], *end;
int main(void) {
  char *p = a + 1;
  size_t n = strlen(a);
  end = p + (n - BUG(1, 0));
}
