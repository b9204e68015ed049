// case: The block for a mutex has the size of a pointer.
// property: valid-deref
// verdict: false
#include <pthread.h>
#include <stdlib.h>
int main(void) {
  void *m = malloc(sizeof m);
  return pthread_mutex_init(m, NULL);
}
