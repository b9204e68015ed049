// case: A pointer to data is called.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
static void hi(void) { }
static void (*slot)(void) = hi;
int main(void) {
  void *v = &slot;
((void (*)(void))v)();
  return 0;
}
