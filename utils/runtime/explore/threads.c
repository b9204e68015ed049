/* SPDX-License-Identifier: Apache-2.0 */
/* Extends explore.c to programs with threads by also enumerating their schedules.
 *
 * Threads are user-level contexts in one process. A context switch is possible where a thread
 * blocks, ends or creates a thread. In addition, a thread may be preempted at the start of any
 * basic block (-fsanitize-coverage), at most THREADS_SWITCHES times per execution (default 1), and
 * never between __VERIFIER_atomic_begin() and __VERIFIER_atomic_end(). A deadlock ends the
 * execution. */
#define __wrap_main explore_main
#include "explore.c"
#undef __wrap_main
#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <ucontext.h>

enum { MAX_THREADS = 8, STACK = 256 * 1024 };

static struct thread {
  ucontext_t context;
  void *(*start)(void *);
  void *argument, *result;
  int done;
  int (*ready)(void *); /* the condition that the thread waits for, or null */
  void *what;
} threads[MAX_THREADS];
static int thread_count = 1, running, atomic_depth, switches_left = 1;

static int can_run(int i) {
  return !threads[i].done && (!threads[i].ready || threads[i].ready(threads[i].what));
}
static void run_thread(int next) {
  int old = running;
  if (next == old)
    return;
  running = next;
  swapcontext(&threads[old].context, &threads[next].context);
}
/* Forks once for each thread that can run next. */
static void schedule(int may_stay) {
  int last = -1;
  for (int i = 0; i < thread_count; i++)
    if (can_run(i) && (may_stay || i != running))
      last = i;
  if (last < 0)
    end_run(0); /* a deadlock */
  for (int i = 0; i < last; i++)
    if (can_run(i) && (may_stay || i != running) && fork_run())
      return run_thread(i);
    else if (shared->found)
      _exit(0);
  run_thread(last);
}
static void wait_for(int (*ready)(void *), void *what) {
  if (ready(what))
    return;
  threads[running].ready = ready;
  threads[running].what = what;
  schedule(0);
  threads[running].ready = 0;
}
/* Forks an execution in which the running thread is preempted here. */
static void maybe_preempt(void) {
  int others = 0;
  for (int i = 0; i < thread_count; i++)
    others += i != running && can_run(i);
  if (!others || !switches_left || atomic_depth || shared->found)
    return;
  if (shared->runs >= max_runs) {
    shared->cut++;
    return;
  }
  if (fork_run()) {
    switches_left--;
    return schedule(0);
  }
  if (shared->found)
    _exit(0);
}
void __sanitizer_cov_trace_pc_guard(uint32_t *guard) {
  (void)guard;
  maybe_preempt();
}
void __sanitizer_cov_trace_pc_guard_init(uint32_t *begin, uint32_t *end) {
  (void)begin;
  (void)end;
}

void __VERIFIER_atomic_begin(void) { atomic_depth++; }
void __VERIFIER_atomic_end(void) { atomic_depth--; }

static void run_start(void) {
  struct thread *t = &threads[running];
  t->result = t->start(t->argument);
  t->done = 1;
  schedule(0);
}
int pthread_create(pthread_t *id, const pthread_attr_t *attr, void *(*start)(void *),
                   void *argument) {
  (void)attr;
  if (thread_count == MAX_THREADS)
    end_run(1);
  struct thread *t = &threads[thread_count];
  getcontext(&t->context);
  t->context.uc_stack.ss_sp =
      mmap(0, STACK, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  t->context.uc_stack.ss_size = STACK;
  t->start = start;
  t->argument = argument;
  makecontext(&t->context, run_start, 0);
  *id = (pthread_t)thread_count++;
  schedule(1);
  return 0;
}
static int is_done(void *t) { return ((struct thread *)t)->done; }
int pthread_join(pthread_t id, void **result) {
  struct thread *t = &threads[(int)id];
  wait_for(is_done, t);
  if (result)
    *result = t->result;
  return 0;
}
void pthread_exit(void *result) {
  threads[running].result = result;
  threads[running].done = 1;
  schedule(0);
  __builtin_unreachable();
}
pthread_t pthread_self(void) { return (pthread_t)running; }
int pthread_detach(pthread_t id) { return (void)id, 0; }

/* Thread-local storage. With -femulated-tls, the program obtains the address of a thread-local
 * variable by passing this control block. */
struct emutls_control {
  size_t size, align;
  void **places; /* one instance per thread, allocated lazily */
  const void *first;
};
void *__emutls_get_address(struct emutls_control *v) {
  if (!v->places && !(v->places = calloc(MAX_THREADS, sizeof *v->places)))
    abort();
  void **place = &v->places[running];
  if (!*place) {
    size_t align = v->align < sizeof(void *) ? sizeof(void *) : v->align;
    if (posix_memalign(place, align, v->size))
      abort();
    v->first ? memcpy(*place, v->first, v->size) : memset(*place, 0, v->size);
  }
  return *place;
}

/* The first word of a mutex is 0, or 1 + its owner. Its kind and recursion count are in glibc's
 * fields. */
static int is_free(void *m) { return *(int *)m == 0; }
#ifdef __GLIBC__
static int *recursion_count(pthread_mutex_t *m) {
  return m->__data.__kind == PTHREAD_MUTEX_RECURSIVE && *(int *)m == 1 + running
             ? (int *)&m->__data.__count
             : 0;
}
static void set_kind(pthread_mutex_t *m, const pthread_mutexattr_t *a) {
  m->__data.__count = 0;
  m->__data.__kind = PTHREAD_MUTEX_NORMAL;
  if (a)
    pthread_mutexattr_gettype(a, &m->__data.__kind);
}
#else
static int *recursion_count(pthread_mutex_t *m) { return (void)m, (int *)0; }
static void set_kind(pthread_mutex_t *m, const pthread_mutexattr_t *a) { (void)m, (void)a; }
#endif
int pthread_mutex_init(pthread_mutex_t *m, const pthread_mutexattr_t *a) {
  return set_kind(m, a), *(int *)m = 0;
}
int pthread_mutex_destroy(pthread_mutex_t *m) { return (void)m, 0; }
int pthread_mutex_lock(pthread_mutex_t *m) {
  maybe_preempt();
  if (recursion_count(m))
    return ++*recursion_count(m), 0;
  while (*(int *)m)
    wait_for(is_free, m);
  return *(int *)m = 1 + running, 0;
}
int pthread_mutex_trylock(pthread_mutex_t *m) {
  maybe_preempt();
  if (recursion_count(m))
    return ++*recursion_count(m), 0;
  return *(int *)m ? EBUSY : (*(int *)m = 1 + running, 0);
}
int pthread_mutex_unlock(pthread_mutex_t *m) {
  if (recursion_count(m) && *recursion_count(m))
    return --*recursion_count(m), 0;
  *(int *)m = 0;
  maybe_preempt();
  return 0;
}
/* A condition variable counts how often it was signaled. */
static struct {
  unsigned *count, seen;
} waits[MAX_THREADS];
static int is_signalled(void *w) { return *waits[(intptr_t)w].count != waits[(intptr_t)w].seen; }
int pthread_cond_init(pthread_cond_t *c, const pthread_condattr_t *a) {
  return (void)a, *(int *)c = 0;
}
int pthread_cond_destroy(pthread_cond_t *c) { return (void)c, 0; }
int pthread_cond_signal(pthread_cond_t *c) { return ++*(unsigned *)c, 0; }
int pthread_cond_broadcast(pthread_cond_t *c) { return ++*(unsigned *)c, 0; }
int pthread_cond_wait(pthread_cond_t *c, pthread_mutex_t *m) {
  int self = running;
  waits[self].count = (unsigned *)c;
  waits[self].seen = *(unsigned *)c;
  pthread_mutex_unlock(m);
  wait_for(is_signalled, (void *)(intptr_t)self);
  return pthread_mutex_lock(m);
}
/* The remaining primitives are one counter each. They are weak because the program may define
 * them. */
static int is_positive(void *n) { return *(int *)n > 0; }
static int is_not_negative(void *n) { return *(int *)n >= 0; }
/* Adds BY to *N if READY holds, after waiting for that if WAITS. Returns whether it did. */
static int step(void *n, int (*ready)(void *), int by, int waits) {
  maybe_preempt();
  if (waits)
    wait_for(ready, n);
  return ready(n) && (*(int *)n += by, 1);
}
API int sem_init(sem_t *s, int is_shared, unsigned value) { return *(int *)s = (int)value, 0; }
API int sem_post(sem_t *s) { return ++*(int *)s, maybe_preempt(), 0; }
API int sem_wait(sem_t *s) { return step(s, is_positive, -1, 1) - 1; }
API int sem_trywait(sem_t *s) { return step(s, is_positive, -1, 0) ? 0 : (errno = EAGAIN, -1); }
API int sem_timedwait(sem_t *s, const struct timespec *until) { return sem_wait(s); }
API int sem_getvalue(sem_t *s, int *to) { return *to = *(int *)s, 0; }
/* A read-write lock is the number of readers, or -1 for a writer. */
API int pthread_rwlock_rdlock(pthread_rwlock_t *l) { return !step(l, is_not_negative, 1, 1); }
API int pthread_rwlock_wrlock(pthread_rwlock_t *l) { return !step(l, is_free, -1, 1); }
API int pthread_rwlock_tryrdlock(pthread_rwlock_t *l) {
  return step(l, is_not_negative, 1, 0) ? 0 : EBUSY;
}
API int pthread_rwlock_trywrlock(pthread_rwlock_t *l) {
  return step(l, is_free, -1, 0) ? 0 : EBUSY;
}
API int pthread_rwlock_timedrdlock(pthread_rwlock_t *l, const struct timespec *until) {
  return pthread_rwlock_rdlock(l);
}
API int pthread_rwlock_timedwrlock(pthread_rwlock_t *l, const struct timespec *until) {
  return pthread_rwlock_wrlock(l);
}
API int pthread_rwlock_unlock(pthread_rwlock_t *l) {
  return *(int *)l = is_positive(l) ? *(int *)l - 1 : 0, maybe_preempt(), 0;
}
/* The state is -1 while the function runs, and 2 afterwards as in glibc. */
API int pthread_once(pthread_once_t *state, void (*call)(void)) {
  step(state, is_not_negative, 0, 1);
  if (!*state)
    *state = -1, call(), *state = 2;
  return 0;
}
struct barrier {
  unsigned generation, wanted, arrived;
};
API int pthread_barrier_init(pthread_barrier_t *b, const pthread_barrierattr_t *a, unsigned count) {
  return *(struct barrier *)b = (struct barrier){0, count, 0}, count ? 0 : EINVAL;
}
API int pthread_barrier_destroy(pthread_barrier_t *b) { return 0; }
API int pthread_barrier_wait(pthread_barrier_t *at) {
  struct barrier *b = (struct barrier *)at;
  if (++b->arrived == b->wanted)
    return b->arrived = 0, b->generation++, maybe_preempt(), PTHREAD_BARRIER_SERIAL_THREAD;
  waits[running].count = &b->generation;
  waits[running].seen = b->generation;
  return wait_for(is_signalled, (void *)(intptr_t)running), 0;
}
int sched_yield(void) { return maybe_preempt(), 0; }

int __wrap_main(int argc, char **argv, char **envp) {
  switches_left = bound("THREADS_SWITCHES", 1);
  return explore_main(argc, argv, envp);
}
