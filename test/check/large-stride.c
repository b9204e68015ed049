// An invariant can state that a variable is a multiple of a large power of two.
//
// REQUIRES: cbmc, sandbox
// RUN: %check --property unreach-call --engine invariants %s | %FileCheck %s
// CHECK: proved by invariants
extern unsigned __VERIFIER_nondet_uint(void);
extern void reach_error(void);

int main(void) {
  for (unsigned offset = 0;;) {
    offset += 4096 * __VERIFIER_nondet_uint();
    if (3 * offset == 1536)
      reach_error();
  }
}
