// case: A thread-specific value is overwritten.
// property: valid-memtrack
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <pthread.h>
int main(void) {
  pthread_key_t k; if (pthread_key_create(&k, 0)) return 0;
for (int i = 0; i < 4; i++) pthread_setspecific(k, malloc(8));
  return 0;
}
