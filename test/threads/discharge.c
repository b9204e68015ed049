// Threads with their own variables need no engine, however long they run. A check that may fail remains.
// REQUIRES: sandbox
// RUN: %check --property data-race %s -- -DOTHER=down | %FileCheck %s
// RUN: %check --property memory-safety %s -- -DOTHER=down | %FileCheck %s
// RUN: %not %check --property data-race %s -- -DOTHER=up | %FileCheck %s --check-prefix RACE
// CHECK: proved without an engine
// RACE: violated(
#include <pthread.h>
extern int __VERIFIER_nondet_int(void);
int rounds;
unsigned up, down;
void *rise(void *unused) { for (int i = 0; i < rounds; i++) up += 3; return 0; }
void *sink(void *unused) { for (int i = 0; i < rounds; i++) OTHER -= 3; return 0; }
int main(void) {
  pthread_t one, two;
  rounds = __VERIFIER_nondet_int();
  pthread_create(&one, 0, rise, 0);
  pthread_create(&two, 0, sink, 0);
  pthread_join(one, 0);
  pthread_join(two, NULL);
  return up + down != 0;
}
