// case: A function that is declared noreturn returns.
// property: builtins
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
_Noreturn static void die(int c) { if (c) exit(0); }
int main(void) {
  die(0);
  return 0;
}
