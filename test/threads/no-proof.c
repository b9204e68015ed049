// There is no proof if a lock is overwritten, or if no execution satisfies the assumptions.
// REQUIRES: cbmc
// RUN: %check --engine sequentialize --property assert %s -- '-DSTEP=__VERIFIER_assume(x)'
// RUN: %not %check --engine sequentialize --property assert %s -- '-DSTEP=__VERIFIER_assume(x > 1)' | %FileCheck %s --check-prefix VACUOUS
// RUN: %not %check --engine sequentialize --property assert %s -- '-DSTEP=pthread_mutex_init(lock, 0)' | %FileCheck %s --check-prefix LOCK
// VACUOUS: no execution satisfies
// LOCK: not a proof: a lock may be overwritten
#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
void __VERIFIER_assume(int);
pthread_mutex_t *lock;
int x;
void *work(void *unused) { pthread_mutex_lock(lock), x = 1, pthread_mutex_unlock(lock); return 0; }
int main(void) {
  pthread_t other;
  pthread_mutex_init(lock = malloc(sizeof *lock), 0);
  pthread_create(&other, 0, work, 0);
  STEP;
  assert(x < 2);
}
