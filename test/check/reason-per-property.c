// Each undecided property gets its own reason, although one query checks them all.
// RUN: %not %check --engine shapes %s | %FileCheck %s
// CHECK: division by zero unknown: a divisor may be zero
// CHECK-NEXT: signed overflow unknown: {{.*}}overflow
#include <stdio.h>
int main(void) { return 1 / getchar() + getchar() * 100000000; }
