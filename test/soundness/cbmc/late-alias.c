// case: A variable becomes an alias only after its use.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
int value;
extern int other;
int main(void) {
  BUG(other = 1, value = 0);
  assert(!value);
}
extern int other __attribute__((alias("value")));
