/* What stands for <pthread.h>. The paragraphs are handed out with their comments. */
#define THREADS 2
#define KIND 4
#define WARY 1
#define HANG
extern _Bool __VERIFIER_nondet_bool(void);
extern void __VERIFIER_assume(int);

/*- numbers */
enum { __transver_threads = THREADS, __transver_kind = KIND, __transver_wary = WARY };

/*- may_hang */
static void __transver_may_hang(void) {HANG}

/*- paragraphs */
/* What stands at the top of a text whose threads take turns (Turns.cpp): the paragraphs
 * whose function it names, and those without one. Before them stand
 *
 *   enum { __transver_threads = how many there can be, main as number 0,
 *          __transver_kind = which int of a mutex has its kind; 0: none,
 *          __transver_wary = whether it is an error if threads may wait for ever };
 *   static void __transver_may_hang(void) { that error }
 *
 * Who has to wait has the same run by coming later, so waiting is an assumption, and a
 * deadlock no run. There is none if nobody waits or ends while holding a lock, and threads
 * are joined only by those that were there before: that is what the wary ask. */

/* Who runs; `away` is set from where a thread is put off until it is there again, and
 * `ending` beside it if it leaves for good. */
static int __transver_self, __transver_away, __transver_ending;
static int __transver_living = 1, __transver_atomic, __transver_moved;
static struct {
  int exists, has_begun, has_ended;
  void *(*start)(void *);
  void *argument, *result;
  int locks; /* how many it holds; counted by the wary */
} __transver_thread[__transver_threads] = {{1, 1, 0, 0, 0, 0, 0}};
static int __transver_results; /* that are not null, and wait to be fetched */

/* Whether no other thread has anything, so that an automaton knows all variables. */
static int __transver_is_alone(void) {
  return __transver_wary ||
         (__transver_living == !__transver_thread[__transver_self].has_ended &&
          !__transver_results);
}

/* The running thread may have to wait now. */
static void __transver_needs_others(void) {
  if (__transver_wary &&
      (__transver_thread[__transver_self].locks || __transver_atomic))
    __transver_may_hang();
}

/* It is about to wait for the lock that HOLDER has, counted from 1. */
static void __transver_needs_lock(unsigned holder) {
  __transver_needs_others();
  if (__transver_wary && holder &&
      (holder > __transver_threads || !__transver_thread[holder - 1].locks))
    __transver_may_hang();
}

/* It has taken a lock, or gives back the one that HOLDER has. */
static void __transver_count_lock(int more, int holder) {
  if (__transver_wary && holder != __transver_self + 1)
    __transver_may_hang();
  if (__transver_wary)
    __transver_thread[__transver_self].locks += more;
}

/* Whether the running thread is put off here. */
static int __transver_yields(void) {
  return __transver_living > 1 && !__transver_atomic && __VERIFIER_nondet_bool();
}

/* Whether T has a turn in this round, in which main is the last. No thread follows itself,
 * and no round begins with one that could have ended the round before. */
static int __transver_takes_turn(int t) {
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

/* The thread's function has returned, with RESULT unless it is away. */
static void __transver_end_turn(void *result) {
  if (!__transver_away)
    __transver_thread[__transver_self].result = result;
  if (!__transver_away || __transver_ending) {
    __transver_thread[__transver_self].has_ended = 1;
    __transver_living--;
    __transver_results += __transver_thread[__transver_self].result != 0;
    if (__transver_wary && __transver_thread[__transver_self].locks)
      __transver_may_hang();
  }
  __transver_away = __transver_ending = 0;
}

/* Starts the thread T, unless that has been done before; whether it did. */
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

static int __transver_pthread_join(unsigned long id, void *result) {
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

/* A mutex has its owner, and how often that has locked it again. Its kind is where glibc's
 * initialisers put it: 1 may be locked again, 2 says what is done wrong with it. */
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
  return (void)until, __transver_pthread_mutex_trylock(mutex) ? 110 /* ETIMEDOUT */ : 0;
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

/* Whoever waits for a condition may wake up for no reason (POSIX), so a signal adds no run. */
static int __transver_pthread_cond_wait(void *condition, void *mutex) {
  (void)condition;
  __transver_pthread_mutex_unlock(mutex);
  return __transver_pthread_mutex_lock(mutex);
}

static int __transver_pthread_cond_init(void *condition, const void *attributes) {
  return (void)condition, (void)attributes, 0;
}

static int __transver_pthread_cond_signal(void *condition) { return (void)condition, 0; }

static int __transver_pthread_cond_broadcast(void *condition) { return (void)condition, 0; }

static int __transver_pthread_cond_destroy(void *condition) { return (void)condition, 0; }
