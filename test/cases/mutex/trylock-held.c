// case: A mutex acquired by a successful trylock is not released.
// property: mutex
// verdict: false
#include <pthread.h>
extern int __VERIFIER_nondet_int(void);
static pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
int main(void) {
  if (__VERIFIER_nondet_int())
    pthread_mutex_lock(&m);
  else if (pthread_mutex_trylock(&m))
    return 0;
  if (pthread_mutex_trylock(&m) == 0)
    pthread_mutex_unlock(&m);
  return 0;
}
