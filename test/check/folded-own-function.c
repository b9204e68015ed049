// The compiler folds this call, whatever the program's definition returns.
//
// REQUIRES: cbmc
// RUN: %not %check --property unreach-call --engine cbmc %s | %FileCheck %s
// CHECK: violated(unreach-call)
#include <string.h>
extern void reach_error(void);

size_t strlen(const char *s) {
  size_t n = 0;
  while (s[n] && s[n] != '\a')
    n++;
  return n;
}

int main(void) {
  if (strlen("a\ab") == 3)
    reach_error();
}
