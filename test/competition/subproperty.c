// The verdict for a property file with several formulas names the violated one.
// REQUIRES: sandbox
// RUN: check() { %not %check --engine explore --property %S/Inputs/valid-memsafety.prp %s -- -DFAULT="$1"; }
// RUN: check 'free(p); free(p)' | grep -x '  violated formula: G valid-free'
// RUN: check 'p[4] = 0; free(p)' | grep -x '  violated formula: G valid-deref'
// RUN: check 'p = 0' | grep -x '  violated formula: G valid-memtrack'
#include <stdlib.h>
int main(void) {
  char *p = malloc(4);
  FAULT;
  return 0;
}
