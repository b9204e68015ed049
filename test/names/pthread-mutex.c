// The example rule accepts a correct use of the real library, and rejects each fault.
// RUN: %python %S/Inputs/faults.py %transver %clang %S/../../docs/examples/rules/pthread-mutex.ia %s %t -pthread
#include <stdlib.h>
#include <pthread.h>
static void *work(void *mutex) {
  pthread_mutex_lock(mutex);
  pthread_mutex_unlock(mutex);
  return NULL;
}
int main(int argc, char **argv) {
  const int fault = atoi(argv[1]);
  pthread_mutex_t mutex;
  pthread_mutexattr_t checked;
  pthread_mutexattr_init(&checked);
  pthread_mutexattr_settype(&checked, PTHREAD_MUTEX_ERRORCHECK);
  for (int round = 0; round < 2; round++) {
    pthread_t thread;
    pthread_mutex_init(&mutex, &checked);
    pthread_create(&thread, NULL, work, &mutex);
    work(&mutex);
    pthread_join(thread, NULL);
    pthread_mutex_lock(&mutex);
    if (fault == 1) pthread_mutex_lock(&mutex);
    if (!pthread_mutex_trylock(&mutex) || fault == 2) pthread_mutex_unlock(&mutex);
    if (fault != 3) pthread_mutex_unlock(&mutex);
    pthread_mutex_destroy(&mutex);
  }
  if (fault == 4) pthread_mutex_trylock(&mutex);
  return 0;
}
