// A call that ends the execution before a check is kept.
// RUN: %reduce --slice %s -o %t.i && %clang -w %t.i -o %t && %t && %not --crash %t argument
#include <stdlib.h>
void reach_error(void) { __builtin_trap(); }
static int usage(int count) {
  if (count < 2)
    exit(0);
  return count;
}
int main(int argc, char **argv) {
  usage(argc);
  reach_error();
}
