// The fuzzer chooses a schedule that replay confirms, although the program starts more threads than can run.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --property assert %s | %FileCheck %s
// CHECK: found by libfuzzer in {{.*}}, confirmed by running it
// CHECK: note: context switch to another thread
#include <assert.h>
#include <pthread.h>
pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
int inside;
int add(int n) {
  pthread_mutex_lock(&lock);
  const int now = inside += n;
  pthread_mutex_unlock(&lock);
  return now;
}
void *visit(void *unused) { return add(1), add(-1), unused; }
int main(void) {
  pthread_t all[200];
  for (int i = 0; i < 200; i++)
    pthread_create(&all[i], 0, visit, 0);
  pthread_join(all[0], 0);
  assert(add(0) == 0);
}
