// case: The arguments of strcpy() overlap.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#include <string.h>
int main(void) {
  char s[12] = "-abc";
  strcpy(s + BUG(0, 6), s + 1);
}
