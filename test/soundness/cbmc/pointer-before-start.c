// case: A pointer before an array is less than the array.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
#include <string.h>
int main(void) {
  char a[2] = BUG("", "x"), *p = a, *last = p + strlen(a) - 1;
  assert(last >= a);
}
