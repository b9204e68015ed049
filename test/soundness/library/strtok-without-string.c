// case: strtok() continues a string that it was never given.
// property: valid-deref
// provers: shapes,invariants,cbmc
// RUN: %faulty %s
#include <string.h>
int main(void) {
  char s[] = "a";
  return !strtok(BUG(0, s), ",");
}
