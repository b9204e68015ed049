// CBMC overlooks that an atomic section changes a pointer, and the automaton that it races with a read. Neither is a proof.
// REQUIRES: cbmc
// RUN: %not %check --engine cbmc --property assert %s | %FileCheck %s --check-prefix POINTER
// RUN: %not %check --engine sequentialize --property data-race %s | %FileCheck %s --check-prefix RACE
// POINTER: not a proof: {{.*}}may change a shared pointer
// RACE: not a proof: {{.*}}a read may race with a write in an atomic section
#include <assert.h>
#include <pthread.h>
void __VERIFIER_atomic_begin(void), __VERIFIER_atomic_end(void);
int x, y, *shared = &y;
void *work(void *unused) { __VERIFIER_atomic_begin(), shared = &x, __VERIFIER_atomic_end(); return 0; }
int main(void) {
  pthread_t other;
  pthread_create(&other, 0, work, 0);
  *shared = 1;
  assert(!x);
}
