// In a 32-bit verification task, neither abort() nor an allocation that the machine cannot satisfy is a memory error.
// REQUIRES: m32-sanitizers, sandbox
// RUN: %not %check --engine libfuzzer --property valid-deref %s -- -m32 | %FileCheck %s
// CHECK: libfuzzer: no violation found
#include <stdlib.h>
extern int __VERIFIER_nondet_int(void);
int main(void) {
  if (__VERIFIER_nondet_int() != 1)
    abort();
  char *block = malloc(4200000000u);
  return *block = 0;
}
