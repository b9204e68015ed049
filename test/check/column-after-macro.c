// Columns refer to the source, although the checked program has lost its macros and comments.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --max-runs 100 --property division-by-zero %s | %FileCheck %s
// RUN: %not %check --engine shapes --property division-by-zero %s | %FileCheck %s
#include <stdio.h>
#define A_LONG_NAME 5
int main(void) {
  int y = getchar() + 1;
  // CHECK: column-after-macro.c:[[@LINE+1]]:44:
  return A_LONG_NAME + /* the quotient */ 9/y;
}
