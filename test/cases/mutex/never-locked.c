// case: A mutex that is not locked is unlocked.
// property: mutex
// verdict: false
#include <pthread.h>
static pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
int main(void) { return pthread_mutex_unlock(&m); }
