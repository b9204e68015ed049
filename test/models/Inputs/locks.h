/* Threads and their locks. */

CASE(locks) {
  mtx_t m;
  cnd_t c;
  out(F(mtx_init)(&m, mtx_plain)), out(F(mtx_trylock)(&m)), out(F(mtx_trylock)(&m)), out(F(mtx_unlock)(&m)), out(F(mtx_lock)(&m)), out(F(mtx_unlock)(&m)), F(mtx_destroy)(&m);
  out(F(cnd_init)(&c)), out(F(cnd_signal)(&c)), out(F(cnd_broadcast)(&c)), F(cnd_destroy)(&c);
}
CASE(timed_locks) {
  mtx_t m;
  cnd_t c;
  const struct timespec past = {0, 0};
  mtx_init(&m, mtx_timed), cnd_init(&c), out(F(mtx_timedlock)(&m, &past)), out(F(cnd_timedwait)(&c, &m, &past));
}
#ifndef HAS_JOB
#define HAS_JOB
static int job(void *p) { return *(int *)p + 1; }
static int quit(void *with) { return ((void (*)(int))with)(7), 0; }
static mtx_t ready_lock;
static cnd_t readiness;
static _Bool is_ready;
static unsigned calls;
static void once(void) { calls++; }
static int get_ready(void *unused) { return (void)unused, mtx_lock(&ready_lock), is_ready = 1, cnd_signal(&readiness), mtx_unlock(&ready_lock); }
#endif
CASE(threads) {
  thrd_t t;
  int value = (int)within(0, 9), result = 0;
  out(F(thrd_create)(&t, job, &value)), out(F(thrd_join)(t, &result)), out(result), out(F(thrd_equal)(F(thrd_current)(), thrd_current()));
  static int lasting;
  out(F(thrd_create)(&t, job, &lasting)), out(F(thrd_detach)(t)), F(thrd_yield)(), out(F(thrd_sleep)(&(struct timespec){0}, 0));
}
CASE(thrd_sleep) { out(F(thrd_sleep)(nap(), TO)); }
CASE(thrd_exit) { thrd_t t; int result = 0; thrd_create(&t, quit, (void *)F(thrd_exit)), thrd_join(t, &result), out(result); }
CASE(cnd_wait) {
  thrd_t t;
  int result = thrd_success;
  is_ready = 0, mtx_init(&ready_lock, mtx_plain), cnd_init(&readiness), mtx_lock(&ready_lock), thrd_create(&t, get_ready, 0);
  while (!is_ready)
    result = F(cnd_wait)(&readiness, &ready_lock);
  mtx_unlock(&ready_lock), thrd_join(t, 0), out(result);
}
CASE(variables_of_threads) { tss_t key; int value; out(F(tss_create)(&key, 0)), out(F(tss_set)(key, &value)), out(F(tss_get)(key) == &value), F(tss_delete)(key); }
CASE(call_once) { once_flag flag = ONCE_FLAG_INIT; calls = 0; F(call_once)(&flag, once), F(call_once)(&flag, once), out(calls); }
CASE(barriers) { pthread_barrier_t b; out(F(pthread_barrier_init)(&b, 0, 0)), out(F(pthread_barrier_init)(&b, 0, 1)), out(F(pthread_barrier_wait)(&b)), out(F(pthread_barrier_wait)(&b)), out(F(pthread_barrier_destroy)(&b)); }
CASE(readers_and_writers) {
  pthread_rwlock_t l;
  const struct timespec past = {1, 0};
  out(F(pthread_rwlock_init)(&l, 0)), out(F(pthread_rwlock_rdlock)(&l)), out(F(pthread_rwlock_tryrdlock)(&l)), out(F(pthread_rwlock_timedrdlock)(&l, &past));
  for (int i = 0; i < 3; i++)
    out(F(pthread_rwlock_trywrlock)(&l)), out(F(pthread_rwlock_timedwrlock)(&l, &past)), out(F(pthread_rwlock_unlock)(&l));
  out(F(pthread_rwlock_wrlock)(&l)), out(F(pthread_rwlock_tryrdlock)(&l)), out(F(pthread_rwlock_unlock)(&l)), out(F(pthread_rwlock_destroy)(&l));
}
CASE(pthread_once) { pthread_once_t flag = PTHREAD_ONCE_INIT; calls = 0; out(F(pthread_once)(&flag, once)), out(F(pthread_once)(&flag, once)), out(calls); }
CASE(attributes) {
  pthread_attr_t a;
  out(F(pthread_attr_init)(&a)), out(F(pthread_attr_setdetachstate)(&a, PTHREAD_CREATE_JOINABLE)), out(F(pthread_attr_setstacksize)(&a, 1 << 20)), out(F(pthread_attr_setstack)(&a, 0, 1));
  out(F(pthread_attr_setguardsize)(&a, 0)), out(F(pthread_attr_setscope)(&a, PTHREAD_SCOPE_SYSTEM)), out(F(pthread_attr_setinheritsched)(&a, PTHREAD_INHERIT_SCHED));
}
CASE(more_attributes) {
  pthread_attr_t a;
  pthread_attr_init(&a);
  int state;
  size_t size;
  out(F(pthread_attr_setschedpolicy)(&a, SCHED_OTHER)), out(F(pthread_attr_setschedparam)(&a, &(struct sched_param){0}));
  out(F(pthread_attr_getdetachstate)(&a, &state)), out(F(pthread_attr_getstacksize)(&a, &size)), out(F(pthread_attr_destroy)(&a));
}
CASE(attributes_of_locks) {
  pthread_condattr_t c;
  pthread_rwlockattr_t l;
  out(F(pthread_condattr_init)(&c)), out(F(pthread_condattr_setclock)(&c, CLOCK_MONOTONIC)), out(F(pthread_condattr_setpshared)(&c, 0)), out(F(pthread_condattr_destroy)(&c));
  out(F(pthread_rwlockattr_init)(&l)), out(F(pthread_rwlockattr_destroy)(&l));
}
CASE(this_thread) {
  out(F(pthread_setname_np)(pthread_self(), "models")), out(F(pthread_setcancelstate)(0, 0)), out(F(pthread_setcanceltype)(0, 0)), out(F(pthread_sigmask)(SIG_BLOCK, 0, 0));
  out(F(pthread_setschedparam)(pthread_self(), SCHED_OTHER, &(struct sched_param){0}));
}
CASE(pthread_getname_np) { out(F(pthread_getname_np)(pthread_self(), TO, 20)); }
CASE(pthread_cond_timedwait) {
  pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t c = PTHREAD_COND_INITIALIZER;
  pthread_mutex_lock(&m);
  out(F(pthread_cond_timedwait)(&c, &m, &(struct timespec){0})), out(F(pthread_cond_timedwait)(&c, &m, &(struct timespec){0, -1}));
  out(F(pthread_cond_clockwait)(&c, &m, CLOCK_MONOTONIC, &(struct timespec){0})), out(pthread_mutex_unlock(&m));
}
CASE(kinds_of_locks) {
  pthread_mutexattr_t a;
  int kind;
  out(F(pthread_mutexattr_init)(&a)), out(F(pthread_mutexattr_settype)(&a, PTHREAD_MUTEX_NORMAL)), out(F(pthread_mutexattr_gettype)(&a, &kind)), out(kind), out(F(pthread_mutexattr_settype)(&a, 99));
  out(F(pthread_mutexattr_setpshared)(&a, 0)), out(F(pthread_mutexattr_setprotocol)(&a, 0)), out(F(pthread_mutexattr_destroy)(&a));
}
CASE(semaphores) {
  sem_t s;
  int value = -1;
  out(F(sem_init)(&s, round_number == 3, (unsigned)within(1, 2))), out(F(sem_wait)(&s)), out(F(sem_trywait)(&s)), out(ERRNO);
  out(F(sem_post)(&s)), out(F(sem_getvalue)(&s, &value)), out(value), out(F(sem_destroy)(&s));
}
CASE(sem_init) { sem_t s; out_status(F(sem_init)(&s, 0, OR_BAD(0, ~0u))); }
CASE(sem_post) { sem_t s; F(sem_init)(&s, 0, OR_BAD(0, SEM_VALUE_MAX)), out_status(F(sem_post)(&s)); }
CASE(sem_wait) { sem_t s; F(sem_init)(&s, 0, !interrupts()), out_status(F(sem_wait)(&s)); }
CASE(sem_timedwait) { sem_t s; F(sem_init)(&s, 0, round_number / 2), out_status(F(sem_timedwait)(&s, &(struct timespec){0, OR_BAD(0, -1)})); }
CASE(sem_clockwait) { sem_t s; F(sem_init)(&s, 0, round_number / 2), out_status(F(sem_clockwait)(&s, OR_BAD(CLOCK_MONOTONIC, 99), &(struct timespec){0})); }
/* A machine need not have named semaphores. */
CASE(sem_open) {
  char name[64];
  snprintf(name, sizeof name, "/transver-models-%ld-%ld", REALLY(getpid()), REALLY(time(0)));
  sem_t *s = F(sem_open)(name, OR_BAD(O_CREAT | O_EXCL, 0), 0600, 1);
  out(s != SEM_FAILED), out(F(sem_unlink)(name));
  if (s != SEM_FAILED)
    out(F(sem_trywait)(s)), out(F(sem_trywait)(s));
  sem_t other;
  out(F(sem_close)(s != SEM_FAILED ? s : &other));
}
