// An execution for i386 rounds as the provers do. The x87 unit would refute their proof.
// REQUIRES: m32-sanitizers, sandbox
// RUN: %check --engine explore --property assert %s -- -m32 -march=i686 | %FileCheck %s
// CHECK: each rounded to their type
#include <assert.h>
float big = 16777216, one = 1;
int main(void) { assert(big + one - big == 0); }
