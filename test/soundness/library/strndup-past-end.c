// case: strndup() reads an unterminated buffer.
// property: valid-deref
// provers: explore,cbmc
// RUN: %faulty %s
#include <stdlib.h>
#include <string.h>
int main(void) {
  char *p = malloc(3);
  memcpy(p, "abc", 3);
  free(strndup(p, BUG(8, 3)));
  free(p);
}
