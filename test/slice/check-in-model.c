// A check inside a library model is not lost.
// REQUIRES: cbmc
// RUN: %not %check --engine slice --property null-dereference %s | grep -E '^(violated|unknown)'
#include <string.h>
unsigned noise;
int main(void) {
  char *missing = 0;
  noise++;
  noise *= 3;
  noise ^= 5;
  return strlen(missing);
}
