// CBMC takes an alias for a variable of its own before the attribute, and would prove this program.
// REQUIRES: cbmc
// RUN: %not %check --engine cbmc --property assert %s | %FileCheck %s
// CHECK: an alias that is used before its declaration would be misinterpreted
#include <assert.h>
int value;
extern int other;
int main(void) {
  other = 1;
  assert(!value);
}
extern int other __attribute__((alias("value")));
