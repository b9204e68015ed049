// An executed program tracks all blocks anyway, so choices=none has no effect.
// RUN: %transform --property valid-deref --profile native --choices=none %s -o %t.c && %clang -w %t.c -o %t
// RUN: %t && %not --crash %t behind
#include <stdlib.h>
int main(int argc, char **argv) {
  char *p = calloc(2, 1);
  return p[argc];
}
