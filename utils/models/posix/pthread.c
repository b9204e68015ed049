/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of <pthread.h> that verifiers do not implement: attributes, names, scheduling, timed
 * waits, barriers and read-write locks. */
#include "models.h"
#include "waiting.h"
#include <signal.h>

/* These define functions that return 0 or an error number. */
#define SETTER(name, ...) \
  int name(__VA_ARGS__) { return __model_natural(); }
#define SYSTEM_CALL(name, ...) \
  int name(__VA_ARGS__) { return MAY_SET_ERRNO(), __model_natural(); }
#define GETTER(name, ...)          \
  int name(__VA_ARGS__) {          \
    __model_bytes(to, sizeof *to); \
    return __model_natural();      \
  }
GETTER(pthread_attr_init, pthread_attr_t *to)
SETTER(pthread_attr_destroy, pthread_attr_t *a)
SETTER(pthread_attr_setdetachstate, pthread_attr_t *a, int value)
SETTER(pthread_attr_setstacksize, pthread_attr_t *a, size_t value)
SETTER(pthread_attr_setstack, pthread_attr_t *a, void *stack, size_t size)
SETTER(pthread_attr_setguardsize, pthread_attr_t *a, size_t value)
SETTER(pthread_attr_setscope, pthread_attr_t *a, int value)
SETTER(pthread_attr_setinheritsched, pthread_attr_t *a, int value)
SETTER(pthread_attr_setschedpolicy, pthread_attr_t *a, int value)
SETTER(pthread_attr_setschedparam, pthread_attr_t *__restrict a,
       const struct sched_param *__restrict value)
GETTER(pthread_attr_getdetachstate, const pthread_attr_t *a, int *to)
GETTER(pthread_attr_getstacksize, const pthread_attr_t *__restrict a, size_t *__restrict to)
GETTER(pthread_condattr_init, pthread_condattr_t *to)
SETTER(pthread_condattr_destroy, pthread_condattr_t *a)
SETTER(pthread_condattr_setclock, pthread_condattr_t *a, clockid_t value)
SETTER(pthread_condattr_setpshared, pthread_condattr_t *a, int value)
GETTER(pthread_rwlockattr_init, pthread_rwlockattr_t *to)
SETTER(pthread_rwlockattr_destroy, pthread_rwlockattr_t *a)
SYSTEM_CALL(pthread_setname_np, pthread_t thread, const char *name)
SYSTEM_CALL(pthread_setschedparam, pthread_t thread, int policy, const struct sched_param *value)
int pthread_setcancelstate(int state, int *old) { return __model_old(old), __model_natural(); }
int pthread_setcanceltype(int type, int *old) { return __model_old(old), __model_natural(); }
int pthread_sigmask(int how, const sigset_t *__restrict set, sigset_t *__restrict old) {
  return __model_old(old), __model_natural();
}
int pthread_getname_np(pthread_t thread, char *to, size_t size) {
  if (size < 16)
    return ERANGE;
  __model_text(to, 16);
  return __model_natural();
}

/* Mutex attributes. Verifiers do not support recursive or error-checking mutexes, so selecting one
 * calls this undefined function, which prevents a proof. */
extern int pthread_mutexattr_setkind_np(pthread_mutexattr_t *, int) __attribute__((weak));
REAL(pthread_mutexattr_init)
REAL(pthread_mutexattr_destroy)
REAL(pthread_mutexattr_settype)
REAL(pthread_mutexattr_gettype)
static int initialize(void *to, size_t size) { return __model_bytes(to, size), 0; }
int pthread_mutexattr_init(pthread_mutexattr_t *to) {
  return COMPUTED(pthread_mutexattr_init, (to), initialize(GUESS_AT(to), sizeof *to));
}
int pthread_mutexattr_destroy(pthread_mutexattr_t *a) {
  return (void)*a, COMPUTED(pthread_mutexattr_destroy, (a), 0);
}
#ifdef __MODEL_RUNS
int pthread_mutexattr_settype(pthread_mutexattr_t *a, int kind) {
  return __model_real_pthread_mutexattr_settype(a, kind);
}
#else
int pthread_mutexattr_settype(pthread_mutexattr_t *a, int kind) {
  return (void)*a, kind == 0              ? 0
                   : kind < 0 || kind > 3 ? EINVAL
                                          : pthread_mutexattr_setkind_np(a, kind);
}
#endif
int pthread_mutexattr_gettype(const pthread_mutexattr_t *__restrict a, int *__restrict to) {
  return COMPUTED(pthread_mutexattr_gettype, (a, to),
                  (*GUESS_AT(to) = (int)__model_within(0, 3), 0));
}
SETTER(pthread_mutexattr_setpshared, pthread_mutexattr_t *a, int value)
SETTER(pthread_mutexattr_setprotocol, pthread_mutexattr_t *a, int value)
/* Modeled as a spurious wakeup, which POSIX allows. */
static int wait_until(pthread_mutex_t *m, const struct timespec *until) {
  if (until->tv_nsec < 0 || until->tv_nsec > 999999999)
    return EINVAL;
  pthread_mutex_unlock(m);
  pthread_mutex_lock(m);
  return __VERIFIER_nondet_bool() ? ETIMEDOUT : 0;
}
int pthread_cond_timedwait(pthread_cond_t *__restrict c, pthread_mutex_t *__restrict m,
                           const struct timespec *__restrict until) {
  return wait_until(m, until);
}
int pthread_cond_clockwait(pthread_cond_t *__restrict c, pthread_mutex_t *__restrict m,
                           clockid_t clock, const struct timespec *__restrict until) {
  return wait_until(m, until);
}
int pthread_once(pthread_once_t *done, void (*call)(void)) { return __model_once(done, call), 0; }

struct barrier {
  unsigned count_needed, arrived, generation;
};
int pthread_barrier_init(pthread_barrier_t *__restrict to,
                         const pthread_barrierattr_t *__restrict a, unsigned count) {
  *(struct barrier *)to = (struct barrier){count, 0, 0};
  return count ? 0 : EINVAL;
}
int pthread_barrier_destroy(pthread_barrier_t *b) { return (void)*(struct barrier *)b, 0; }
int pthread_barrier_wait(pthread_barrier_t *at) {
  struct barrier *b = (struct barrier *)at;
  BEGIN_ATOMIC;
  const unsigned generation = b->generation;
  const _Bool is_last = ++b->arrived == b->count_needed;
  if (is_last)
    b->arrived = 0, b->generation++;
  END_ATOMIC;
  if (is_last)
    return PTHREAD_BARRIER_SERIAL_THREAD;
  BEGIN_ATOMIC;
  WAIT_UNTIL(b->generation != generation);
  END_ATOMIC;
  return 0;
}

/* A read-write lock is two ints: the number of readers (-1 for a writer), and the last thread that
 * acquired it. AS is 1 to read and -1 to write. */
static int enter(pthread_rwlock_t *lock, int as, _Bool waits) {
  int *inside = (int *)lock;
  static int threads;
  static _Thread_local int self;
  BEGIN_ATOMIC;
  if (!self)
    self = ++threads;
  WAIT_UNTIL(!waits || !*inside || (*inside < 0 && inside[1] == self) || (as > 0 && *inside > 0));
  const _Bool may = !*inside || (as > 0 && *inside > 0);
  if (may)
    *inside += as, inside[1] = self;
  END_ATOMIC;
  return may ? 0 : waits ? EDEADLK : EBUSY;
}
int pthread_rwlock_init(pthread_rwlock_t *__restrict to, const pthread_rwlockattr_t *__restrict a) {
  return *(int *)to = 0;
}
int pthread_rwlock_destroy(pthread_rwlock_t *lock) { return (void)*(int *)lock, 0; }
int pthread_rwlock_rdlock(pthread_rwlock_t *lock) { return enter(lock, 1, 1); }
int pthread_rwlock_wrlock(pthread_rwlock_t *lock) { return enter(lock, -1, 1); }
int pthread_rwlock_tryrdlock(pthread_rwlock_t *lock) { return enter(lock, 1, 0); }
int pthread_rwlock_trywrlock(pthread_rwlock_t *lock) { return enter(lock, -1, 0); }
int pthread_rwlock_timedrdlock(pthread_rwlock_t *__restrict lock,
                               const struct timespec *__restrict until) {
  return (void)*until, enter(lock, 1, 0) ? ETIMEDOUT : 0;
}
int pthread_rwlock_timedwrlock(pthread_rwlock_t *__restrict lock,
                               const struct timespec *__restrict until) {
  return (void)*until, enter(lock, -1, 0) ? ETIMEDOUT : 0;
}
int pthread_rwlock_unlock(pthread_rwlock_t *lock) {
  int *inside = (int *)lock;
  BEGIN_ATOMIC;
  *inside = *inside > 0 ? *inside - 1 : 0;
  END_ATOMIC;
  return 0;
}
