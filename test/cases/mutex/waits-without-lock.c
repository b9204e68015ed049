// case: A thread waits for a condition without its mutex.
// property: mutex
// verdict: false
#include <pthread.h>
int main(void) {
  static pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
  static pthread_cond_t c = PTHREAD_COND_INITIALIZER;
  return pthread_cond_wait(&c, &m);
}
