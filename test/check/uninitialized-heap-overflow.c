// A replay confirms an overflow that depends on the contents of a new heap block.
//
// REQUIRES: cbmc, sandbox
// RUN: %not %check --property no-overflow --engine cbmc %s | %FileCheck %s
// CHECK: found by cbmc {{.*}} confirmed
#include <stdlib.h>
extern int __VERIFIER_nondet_int(void);

int main(void) {
  struct { int id, users; } *session = malloc(sizeof *session);
  session->id = __VERIFIER_nondet_int();
  session->users++;
}
