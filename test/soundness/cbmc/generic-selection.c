// case: _Generic distinguishes qualified pointees.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
int main(void) {
  const char *p = "a";
  assert(_Generic(p, BUG(char * : 1, const char * : 1), default: 0));
}
