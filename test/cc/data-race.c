// ThreadSanitizer is the monitor for data races.
// REQUIRES: tsan
// RUN: %transver-cc --property data-race -pthread %s -o %t
// RUN: %not %t 2>&1 | %FileCheck %s
// CHECK: SUMMARY: ThreadSanitizer: data race
#include <pthread.h>
// The sanitizer keeps its records for each 8 bytes. Those of the flag must not displace those of the data.
long long shared, done;
void *work(void *unused) {
  shared = 1;
  __atomic_store_n(&done, 1, __ATOMIC_RELAXED);
  return 0;
}
int main(void) {
  pthread_t other;
  pthread_create(&other, 0, work, 0);
  while (!__atomic_load_n(&done, __ATOMIC_RELAXED))
    ;
  shared = 2;
  return pthread_join(other, 0);
}
