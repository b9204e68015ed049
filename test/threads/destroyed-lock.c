// Destroying a lock races with its use by another thread, as it does for ThreadSanitizer.
// RUN: %check --engine none --property data-race %s -- '-DEND=JOIN, DESTROY'
// RUN: %not %check --engine none --property data-race %s -- '-DEND=DESTROY, JOIN' | %FileCheck %s
// CHECK: unknown
#include <pthread.h>
#define JOIN pthread_join(other, 0)
#define DESTROY pthread_mutex_destroy(&lock)
pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
void *work(void *unused) { pthread_mutex_lock(&lock), pthread_mutex_unlock(&lock); return 0; }
int main(void) {
  pthread_t other;
  pthread_create(&other, 0, work, 0);
  END;
}
