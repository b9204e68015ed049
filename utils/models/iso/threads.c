/* SPDX-License-Identifier: Apache-2.0 */
/* <threads.h>, implemented with <pthread.h>, which verifiers support. */
#include "models.h"
#include "waiting.h"
#include <stdlib.h>
#include <threads.h>

static int result_of(int error) {
  return error == 0           ? thrd_success
         : error == EBUSY     ? thrd_busy
         : error == ENOMEM    ? thrd_nomem
         : error == ETIMEDOUT ? thrd_timedout
                              : thrd_error;
}

/* The start routine and argument, allocated until the thread starts. */
struct beginning {
  thrd_start_t run;
  void *argument;
};
static void *begin(void *p) {
  const struct beginning b = *(struct beginning *)p;
  free(p);
  return (void *)(long)b.run(b.argument);
}
int thrd_create(thrd_t *thread, thrd_start_t run, void *argument) {
  struct beginning *b = malloc(sizeof *b);
  if (!b)
    return thrd_nomem;
  *b = (struct beginning){run, argument};
  const int error = pthread_create((pthread_t *)thread, 0, begin, b);
  if (error)
    free(b);
  return result_of(error);
}
int thrd_join(thrd_t thread, int *result) {
  void *value = 0;
  const int error = pthread_join((pthread_t)thread, &value);
  if (!error && result)
    *result = (int)(long)value;
  return result_of(error);
}
void thrd_exit(int result) { pthread_exit((void *)(long)result); }
thrd_t thrd_current(void) { return (thrd_t)pthread_self(); }
int thrd_equal(thrd_t a, thrd_t b) { return a == b; }
int thrd_detach(thrd_t thread) { return result_of(pthread_detach((pthread_t)thread)); }
void thrd_yield(void) {}
int thrd_sleep(const struct timespec *time, struct timespec *left) {
  (void)*time;
  if (!__VERIFIER_nondet_bool())
    return 0;
  if (left)
    __model_bytes(left, sizeof *left);
  return __VERIFIER_nondet_bool() ? -1 : -2;
}

int mtx_init(mtx_t *m, int kind) {
  if (!(kind & mtx_recursive))
    return result_of(pthread_mutex_init((pthread_mutex_t *)m, 0));
  pthread_mutexattr_t how;
  pthread_mutexattr_init(&how);
  pthread_mutexattr_settype(&how, PTHREAD_MUTEX_RECURSIVE);
  return result_of(pthread_mutex_init((pthread_mutex_t *)m, &how));
}
void mtx_destroy(mtx_t *m) { pthread_mutex_destroy((pthread_mutex_t *)m); }
int mtx_lock(mtx_t *m) { return result_of(pthread_mutex_lock((pthread_mutex_t *)m)); }
int mtx_trylock(mtx_t *m) { return result_of(pthread_mutex_trylock((pthread_mutex_t *)m)); }
int mtx_unlock(mtx_t *m) { return result_of(pthread_mutex_unlock((pthread_mutex_t *)m)); }
int cnd_init(cnd_t *c) { return result_of(pthread_cond_init((pthread_cond_t *)c, 0)); }
void cnd_destroy(cnd_t *c) { pthread_cond_destroy((pthread_cond_t *)c); }
int cnd_signal(cnd_t *c) { return result_of(pthread_cond_signal((pthread_cond_t *)c)); }
int cnd_broadcast(cnd_t *c) { return result_of(pthread_cond_broadcast((pthread_cond_t *)c)); }
int cnd_wait(cnd_t *c, mtx_t *m) {
  return result_of(pthread_cond_wait((pthread_cond_t *)c, (pthread_mutex_t *)m));
}

int mtx_timedlock(mtx_t *__restrict m, const struct timespec *__restrict until) {
  (void)*until;
  return __VERIFIER_nondet_bool() ? thrd_timedout
                                  : result_of(pthread_mutex_lock((pthread_mutex_t *)m));
}
/* Modeled as a spurious wakeup, which the standard allows. */
int cnd_timedwait(cnd_t *__restrict c, mtx_t *__restrict m,
                  const struct timespec *__restrict until) {
  (void)*until;
  pthread_mutex_unlock((pthread_mutex_t *)m);
  pthread_mutex_lock((pthread_mutex_t *)m);
  return __VERIFIER_nondet_bool() ? thrd_timedout : thrd_success;
}

int tss_create(tss_t *key, tss_dtor_t end) {
  return result_of(pthread_key_create((pthread_key_t *)key, end));
}
void tss_delete(tss_t key) { pthread_key_delete(key); }
void *tss_get(tss_t key) { return pthread_getspecific(key); }
int tss_set(tss_t key, void *value) { return result_of(pthread_setspecific(key, value)); }

void call_once(once_flag *flag, void (*call)(void)) {
  __model_once((int *)flag, call);
} /* once_flag is or wraps an int */
