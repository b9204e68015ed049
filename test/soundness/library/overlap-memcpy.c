// case: The arguments of memcpy() overlap.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#include <string.h>
int main(void) {
  char s[12] = "";
  int n = BUG(5, 4);
  memcpy(s + 4, s, n);
}
