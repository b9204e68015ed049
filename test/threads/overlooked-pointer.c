// CBMC reads an arbitrary value through a pointer that an atomic section has set. That alarm is no verdict.
// REQUIRES: cbmc
// RUN: %not %check --engine cbmc --property assert %s | %FileCheck %s
// CHECK: may be a false alarm: {{.*}}may change a shared pointer
#include <assert.h>
#include <pthread.h>
void __VERIFIER_atomic_begin(void), __VERIFIER_atomic_end(void);
int x, *to=&x,*shared;
void *work(void *unused) { __VERIFIER_atomic_begin(), shared = to, __VERIFIER_atomic_end(); return 0; }
int main(void) { pthread_t o; pthread_create(&o, 0, work, 0); pthread_join(o,0); assert(!*shared); }
