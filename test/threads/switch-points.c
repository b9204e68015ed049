// There is no context switch between accesses that a lock protects.
// RUN: %transform --property assert --avoid threads %s -o - -- -DREAD=0 | %FileCheck %s --check-prefixes CHECK,SAFE
// RUN: %transform --property assert --avoid threads %s -o - -- -DREAD=total | %FileCheck %s --check-prefixes CHECK,RACY
// CHECK:    total = (41)
// SAFE-NOT: __transver_yields
// RACY:     __transver_yields
// CHECK:    total = (42)
#include <pthread.h>
pthread_mutex_t lock;
int total;
void *work(void *unused) {
  pthread_mutex_lock(&lock);
  total = 41;
  total = 42;
  pthread_mutex_unlock(&lock);
  return unused;
}
int main(void) {
  pthread_t other;
  pthread_create(&other, 0, work, 0);
  work(0);
  return READ;
}
