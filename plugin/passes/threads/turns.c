/* SPDX-License-Identifier: Apache-2.0 */
/* The implementation of <pthread.h> for sequentialized programs. Paragraphs are
 * copied to the output with their comments. */
#define THREADS 2
#define KIND 4
#define WARY 1
#define TESTED 0
#define HANG
extern _Bool __VERIFIER_nondet_bool(void);
extern void __VERIFIER_assume(int);

/*- numbers */
enum { __transver_threads = THREADS, __transver_kind = KIND, __transver_wary = WARY, __transver_tested = TESTED };

/*- may_hang */
static void __transver_may_hang(void) {HANG}

/*- paragraphs */
/* The runtime of a sequentialized program (Sequentialize.cpp). The output
 * contains the paragraphs whose function it uses, and those that define no
 * function. They are preceded by
 *
 *   enum { __transver_threads = the maximum number of threads; main is 0,
 *          __transver_kind = the index of a mutex's kind, or 0 if it has none,
 *          __transver_wary = whether a possible deadlock is an error,
 *          __transver_tested = whether the schedule is chosen by a tester };
 *   static void __transver_may_hang(void) { reports that error }
 *
 * A thread that would block can equally be scheduled later, so blocking is an
 * assumption and deadlocked executions are discarded. With __transver_wary, a
 * sufficient condition for deadlock freedom is checked: no thread blocks or
 * ends while holding a lock, and threads are joined only by lower-numbered
 * threads.
 *
 * Random choices rarely satisfy such assumptions. With __transver_tested, a
 * blocked thread is suspended instead, and the schedule is round-robin where
 * all choices are false. */

/* `self` is the running thread. `away` is set from its suspension until it has
 * resumed at the same point; `ending` is also set if it is exiting. */
static int __transver_self, __transver_away, __transver_ending;
static int __transver_living = 1, __transver_atomic, __transver_moved;
static struct {
  int exists, has_begun, has_ended;
  void *(*start)(void *);
  void *argument, *result;
  int locks; /* the number held; only with __transver_wary */
} __transver_thread[__transver_threads] = {{1, 1, 0, 0, 0, 0, 0}};
static int __transver_ticks, __transver_stalls, __transver_stays; /* for testers */
static unsigned long __transver_idle; /* threads that never run */
static int __transver_results; /* non-null results not yet joined */

/* True if no other thread can hold a pointer, so that an automaton sees all
 * roots. */
static int __transver_is_alone(void) {
  return __transver_wary ||
         (__transver_living == !__transver_thread[__transver_self].has_ended &&
          !__transver_results && !__transver_idle);
}

/* Called before the running thread may block. */
static void __transver_needs_others(void) {
  if (__transver_wary &&
      (__transver_thread[__transver_self].locks || __transver_atomic))
    __transver_may_hang();
}

/* Called before waiting for a lock. HOLDER is its owner plus 1, or 0. */
static void __transver_needs_lock(unsigned holder) {
  __transver_needs_others();
  if (__transver_wary && holder &&
      (holder > __transver_threads || !__transver_thread[holder - 1].locks))
    __transver_may_hang();
}

/* Records that a lock owned by HOLDER was acquired (MORE is 1) or released
 * (-1). */
static void __transver_count_lock(int more, int holder) {
  if (__transver_wary && holder != __transver_self + 1)
    __transver_may_hang();
  if (__transver_wary)
    __transver_thread[__transver_self].locks += more;
}

/* Chooses whether to suspend the running thread here. */
static int __transver_yields(void) {
  if (__transver_tested && __transver_stays)
    return __transver_stays = 0;
  if (__transver_tested && !__transver_atomic && ++__transver_ticks > 200)
    return __transver_stalls = 0, 1;
  return __transver_living > 1 && !__transver_atomic && __VERIFIER_nondet_bool();
}

/* Chooses whether T runs in this round; main runs last. To avoid equivalent
 * schedules, no thread follows itself, and no round begins with a thread that
 * could have ended the previous round. */
static int __transver_takes_turn(int t) {
  if (__transver_tested)
    return __transver_ticks = 0, __transver_thread[t].exists && !__transver_thread[t].has_ended &&
           !__VERIFIER_nondet_bool() && !__VERIFIER_nondet_bool();
  if (!__transver_thread[t].exists || __transver_thread[t].has_ended || t == __transver_self)
    return 0;
  if (!__transver_moved && __transver_self && (!t || t > __transver_self))
    return 0;
  return __VERIFIER_nondet_bool();
}

static void __transver_begin_turn(int t) {
  __transver_self = t;
  __transver_moved = 1;
  __transver_away = __transver_thread[t].has_begun;
  __transver_thread[t].has_begun = 1;
}

/* The thread's function has returned. RESULT is valid unless it was suspended. */
static void __transver_end_turn(void *result) {
  if (!__transver_away)
    __transver_thread[__transver_self].result = result;
  if (!__transver_away || __transver_ending) {
    __transver_thread[__transver_self].has_ended = 1;
    __transver_living--;
    if (__transver_tested)
      __VERIFIER_assume(__transver_living || !__transver_idle);
    __transver_results += __transver_thread[__transver_self].result != 0;
    if (__transver_wary && __transver_thread[__transver_self].locks)
      __transver_may_hang();
  }
  __transver_away = __transver_ending = 0;
}

/* Starts thread T unless it was started before. Returns true on success. */
static int __transver_start(int t, void *id, void *(*start)(void *), void *argument) {
  if (__transver_thread[t].exists)
    return 0;
  __transver_thread[t].exists = 1;
  __transver_thread[t].start = start;
  __transver_thread[t].argument = argument;
  __transver_living++;
  *(unsigned long *)id = t + 1ul;
  return 1;
}

/* Starts a thread that never runs, for lack of a number. */
static int __transver_start_idle(void *id) {
  *(unsigned long *)id = __transver_threads + ++__transver_idle;
  /* Leave the choices for the code after a long loop, unless it seems endless. */
  __VERIFIER_assume(__transver_idle < 31000);
  __transver_stays = __transver_idle < 30000;
  return 1;
}

/* Suspends the running thread if it IS_BLOCKED. A deadlock ends the execution. */
static int __transver_waits(int is_blocked) {
  __transver_stalls = is_blocked ? __transver_stalls + 1 : 0;
  __VERIFIER_assume(!is_blocked || (!__transver_atomic && __transver_stalls < 100 * __transver_threads));
  return __transver_away = is_blocked;
}

static int __transver_is_running(unsigned long id) {
  return id - 1 - __transver_threads < __transver_idle ||
         (id - 1 < __transver_threads && id - 1 != (unsigned long)__transver_self &&
                        __transver_thread[id - 1].exists && !__transver_thread[id - 1].has_ended);
}

static int __transver_is_locked(void *mutex) { return *(int *)mutex && *(int *)mutex != __transver_self + 1; }

static int __transver_pthread_join(unsigned long id, void *result) {
  if (__transver_tested)
    __VERIFIER_assume(id - 1 - __transver_threads >= __transver_idle);
  if (id - 1 >= __transver_threads || !__transver_thread[id - 1].exists)
    return 3; /* ESRCH */
  if (id - 1 == (unsigned long)__transver_self)
    return 35; /* EDEADLK */
  __transver_needs_others();
  if (__transver_wary && id - 1 < (unsigned long)__transver_self)
    __transver_may_hang();
  __VERIFIER_assume(__transver_thread[id - 1].has_ended);
  if (result)
    *(void **)result = __transver_thread[id - 1].result;
  __transver_results -= __transver_thread[id - 1].result != 0;
  __transver_thread[id - 1].result = 0;
  return 0;
}

static void __transver_pthread_exit(void *result) {
  __VERIFIER_assume(!__transver_atomic);
  __transver_thread[__transver_self].result = result;
  __transver_away = __transver_ending = 1;
}

static unsigned long __transver_pthread_self(void) { return __transver_self + 1ul; }

static int __transver_pthread_equal(unsigned long a, unsigned long b) { return a == b; }

static int __transver_pthread_detach(unsigned long id) { return (void)id, 0; }

static int __transver_sched_yield(void) { return 0; }

static void __transver___VERIFIER_atomic_begin(void) { __transver_atomic++; }

static void __transver___VERIFIER_atomic_end(void) { __transver_atomic--; }

/* A mutex holds its owner and its recursion count. Its kind is stored where
 * glibc's initializers put it: 1 is recursive, 2 is error-checking. */
static int __transver_kind_of(int *m) { return __transver_kind ? m[__transver_kind] : 0; }

static int __transver_pthread_mutex_init(void *mutex, const void *attributes) {
  int *m = mutex;
  m[0] = 0;
  if (__transver_kind)
    m[1] = 0, m[__transver_kind] = attributes ? *(const int *)attributes : 0;
  return 0;
}

static int __transver_pthread_mutex_trylock(void *mutex) {
  int *m = mutex;
  if (m[0] == __transver_self + 1 && __transver_kind_of(m) == 1)
    return m[1]++, 0;
  if (m[0])
    return 16; /* EBUSY */
  __transver_count_lock(1, m[0] = __transver_self + 1);
  return 0;
}

static int __transver_pthread_mutex_lock(void *mutex) {
  int *m = mutex;
  if (m[0] == __transver_self + 1 && __transver_kind_of(m) == 2)
    return 35; /* EDEADLK */
  if (m[0] != __transver_self + 1 || __transver_kind_of(m) != 1)
    __transver_needs_lock(m[0]);
  __VERIFIER_assume(!__transver_pthread_mutex_trylock(m));
  return 0;
}

static int __transver_pthread_mutex_timedlock(void *mutex, const void *until) {
  if (*(int *)mutex == __transver_self + 1 && __transver_kind_of(mutex) == 2)
    return 35; /* EDEADLK */
  if (!__transver_pthread_mutex_trylock(mutex))
    return 0;
  return ((const unsigned long *)until)[1] < 1000000000 ? 110 /* ETIMEDOUT */ : 22 /* EINVAL */;
}

static int __transver_pthread_mutex_unlock(void *mutex) {
  int *m = mutex;
  const int kind = __transver_kind_of(m);
  if ((kind == 1 || kind == 2) && m[0] != __transver_self + 1)
    return 1; /* EPERM */
  if (kind == 1 && m[1])
    m[1]--;
  else
    __transver_count_lock(-1, m[0]), m[0] = 0;
  return 0;
}

static int __transver_pthread_mutex_destroy(void *mutex) { return *(int *)mutex ? 16 /* EBUSY */ : 0; }

static int __transver_pthread_mutexattr_init(void *attributes) { return *(int *)attributes = 0; }

static int __transver_pthread_mutexattr_destroy(void *attributes) { return (void)attributes, 0; }

static int __transver_pthread_mutexattr_settype(void *attributes, int kind) {
  return kind < 0 || kind > 3 ? 22 /* EINVAL */ : (*(int *)attributes = kind, 0);
}

static int __transver_pthread_mutexattr_gettype(const void *attributes, int *kind) {
  return *kind = *(const int *)attributes, 0;
}

static int __transver_pthread_spin_init(volatile void *lock, int is_shared) {
  return (void)is_shared, *(volatile int *)lock = 0;
}

static int __transver_pthread_spin_trylock(volatile void *lock) {
  if (*(volatile int *)lock)
    return 16; /* EBUSY */
  __transver_count_lock(1, *(volatile int *)lock = __transver_self + 1);
  return 0;
}

static int __transver_pthread_spin_lock(volatile void *lock) {
  __transver_needs_lock(*(volatile int *)lock);
  __VERIFIER_assume(!__transver_pthread_spin_trylock(lock));
  return 0;
}

static int __transver_pthread_spin_unlock(volatile void *lock) {
  __transver_count_lock(-1, *(volatile int *)lock);
  return *(volatile int *)lock = 0;
}

static int __transver_pthread_spin_destroy(volatile void *lock) { return (void)lock, 0; }

/* POSIX allows spurious wakeups, so signaling a condition adds no executions. */
static int __transver_pthread_cond_wait(void *condition, void *mutex) {
  (void)condition;
  return __transver_pthread_mutex_unlock(mutex) ? 1 /* EPERM */ : __transver_pthread_mutex_lock(mutex);
}

static int __transver_pthread_cond_init(void *condition, const void *attributes) {
  return (void)condition, (void)attributes, 0;
}

static int __transver_pthread_cond_signal(void *condition) { return (void)condition, 0; }

static int __transver_pthread_cond_broadcast(void *condition) { return (void)condition, 0; }

static int __transver_pthread_cond_destroy(void *condition) { return (void)condition, 0; }
