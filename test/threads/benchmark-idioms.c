// CBMC accepts a start routine without a parameter, and an atomic function that may abort.
// REQUIRES: cbmc
// RUN: %check --engine cbmc --property assert %s -- -DCHECKED=0 | %FileCheck %s
// RUN: %check --engine sequentialize --property assert %s -- '-DCHECKED=__VERIFIER_atomic_test()' | %FileCheck %s
// CHECK: {{^}}proved{{$}}
#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
int x;
void __VERIFIER_atomic_test(void) { if (!x) { fail: abort(); goto fail; } }
void *work() { x = 1; return 0; }
int main(void) {
  pthread_t other;
  pthread_create(&other, 0, work, 0);
  (void)CHECKED;
  pthread_join(other, 0);
  assert(x == 1);
}
