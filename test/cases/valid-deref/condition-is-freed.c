// case: A condition variable is used after it was freed.
// property: valid-deref
// verdict: false
#include <pthread.h>
#include <stdlib.h>
int main(void) {
  void *c = calloc(1, sizeof(pthread_cond_t));
  free(c);
  return pthread_cond_signal(c);
}
