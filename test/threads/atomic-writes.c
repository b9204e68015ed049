// CBMC overlooks that an atomic section changes a pointer, and the automaton that it races with a read. Neither is a proof.
// REQUIRES: cbmc
// RUN: %not %check --engine cbmc --property assert %s -- -DTARGET=to_x | %FileCheck %s --check-prefix POINTER
// A pointer that is only assigned constants is replaced by a number.
// RUN: %not %check --engine cbmc --property assert %s -- '-DTARGET=&x' | %FileCheck %s --check-prefix FOUND
// RUN: %check --engine cbmc --property assert %s -- '-DTARGET=&z'
// FOUND: violated(
// RUN: %not %check --engine sequentialize --property data-race %s -- '-DTARGET=&x' | %FileCheck %s --check-prefix RACE
// POINTER: not a proof: {{.*}}may change a shared pointer
// RACE: not a proof: {{.*}}a read may race with a write in an atomic section
#include <assert.h>
#include <pthread.h>
void __VERIFIER_atomic_begin(void), __VERIFIER_atomic_end(void);
int x, y, z, *to_x = &x, *shared = &y;
void *work(void *unused) { __VERIFIER_atomic_begin(), shared = TARGET, __VERIFIER_atomic_end(); return 0; }
int main(void) {
  pthread_t other;
  pthread_create(&other, 0, work, 0);
  *shared = 1;
  assert(!x);
}
