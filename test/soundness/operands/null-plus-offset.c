// case: An offset is added to a null pointer.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
#include <string.h>
char a[4], *end;
int main(void) {
  char *p = BUG(0, a);
  size_t n = strlen("ab");
  end = p + n;
}
