/* SPDX-License-Identifier: Apache-2.0 */
/* <semaphore.h>, implemented with the atomic sections of waiting.h. */
#include "models.h"
#include "waiting.h"
#include <limits.h>
#include <semaphore.h>
#include <time.h>

/* The model of sem_t. The value of a process-shared semaphore is always unknown. */
struct semaphore {
  unsigned value;
  _Bool is_shared;
};

int sem_init(sem_t *to, int is_shared, unsigned value) {
  if (value > SEM_VALUE_MAX) {
    errno = EINVAL;
    return -1;
  }
  *(struct semaphore *)to = (struct semaphore){value, is_shared != 0};
  return 0;
}
int sem_destroy(sem_t *s) { return (void)*(struct semaphore *)s, 0; }
int sem_post(sem_t *to) {
  struct semaphore *s = (struct semaphore *)to;
  BEGIN_ATOMIC;
  const _Bool is_full = s->value == SEM_VALUE_MAX;
  s->value += !is_full;
  END_ATOMIC;
  if (is_full)
    errno = EOVERFLOW;
  return is_full ? -1 : 0;
}
/* Decrements S, blocking if WAITS. Returns true on success. */
static _Bool take(struct semaphore *s, _Bool waits) {
  BEGIN_ATOMIC;
  WAIT_UNTIL(!waits || s->is_shared || s->value > 0);
  const _Bool is_there = s->is_shared ? waits || __VERIFIER_nondet_bool() : s->value > 0;
  s->value -= is_there && !s->is_shared;
  END_ATOMIC;
  return is_there;
}
/* A signal may interrupt the wait. */
int sem_wait(sem_t *s) {
#ifndef __MODEL_HAS_NO_HANDLERS
  if (__VERIFIER_nondet_bool()) {
    errno = EINTR;
    return -1;
  }
#endif
  return take((struct semaphore *)s, 1) ? 0 : -1;
}
static int try(sem_t *s, int why) {
  if (take((struct semaphore *)s, 0))
    return 0;
  errno = why;
  return -1;
}
int sem_trywait(sem_t *s) { return try(s, EAGAIN); }
/* Acquires the semaphore, times out, or is interrupted. */
static int take_until(sem_t *s, const struct timespec *until) {
  if (until->tv_nsec < 0 || until->tv_nsec > 999999999) {
    errno = EINVAL;
    return -1;
  }
  return __VERIFIER_nondet_bool() ? take((struct semaphore *)s, 1) - 1
                                  : try(s, __VERIFIER_nondet_bool() ? EINTR : ETIMEDOUT);
}
int sem_timedwait(sem_t *__restrict s, const struct timespec *__restrict until) {
  return take_until(s, until);
}
int sem_clockwait(sem_t *__restrict s, clockid_t clock, const struct timespec *__restrict until) {
  if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC)
    return __model_fail(-1);
  return take_until(s, until);
}
int sem_getvalue(sem_t *__restrict from, int *__restrict to) {
  const struct semaphore *s = (const struct semaphore *)from;
  *to = s->is_shared ? __model_natural() : (int)s->value;
  return 0;
}
/* A named semaphore is process-shared. */
sem_t *sem_open(const char *name, int flags, ...) {
  READS_STRING(name), MAY_SET_ERRNO();
  struct semaphore *s = __VERIFIER_nondet_bool() ? __model_nothing() : __model_block(sizeof(sem_t));
  if (!s)
    return SEM_FAILED;
  *s = (struct semaphore){0, 1};
  return (sem_t *)s;
}
STATUS(sem_close, sem_t *s)
int sem_unlink(const char *name) { return READS_STRING(name), __model_status(); }
