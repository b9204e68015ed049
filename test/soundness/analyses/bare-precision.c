// case: A period alone is the precision 0.
// property: division-by-zero
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
int main(void) {
  char b[16];
  int n = snprintf(b, sizeof b, BUG("%.s", "%.1s"), "abc");
  return 10 / n;
}
