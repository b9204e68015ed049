// Waiting is not hanging. Each wait lasts until the loop has been examined several times.
// SLOW: a warning comes only after most of a second.
// RUN: %clang -O1 -DPLAIN -c %s -o %t.o
// RUN: %monitored -g -O0 %s %t.o -o %t && %python %S/Inputs/ways.py %s %t
// RUN: %monitored -g -O2 %s %t.o -o %t && %python %S/Inputs/ways.py %s %t atomic_flag volatile_flag plain_handler_flag published_thread_local
#ifdef PLAIN
extern _Atomic int atomic;
int is_set(void) { return atomic; }
#else
#include "Inputs/ways.h"
#include <poll.h>
#include <sys/mman.h>
#include <sys/time.h>

_Atomic int atomic;
volatile int flag;
int plain, is_set(void);
static pthread_mutex_t lock;
static void *set_flags(void *unused) {
  await_examination(getpid());
  pthread_mutex_lock(&lock), plain = 1, pthread_mutex_unlock(&lock);
  atomic = flag = 1;
  return unused;
}
static pthread_t thread;
static void start(void) { pthread_create(&thread, 0, set_flags, 0); }
static void in_a_second(void (*handler)(int)) {
  signal(SIGPROF, handler);
  setitimer(ITIMER_PROF, &(struct itimerval){.it_value = {1, 0}}, 0);
}
#define IN_CHILD(action) if (fork() == 0) await_examination(getppid()), action, _exit(0)

CASE(atomic_flag) { for (start(); !atomic;); }
CASE(volatile_flag) { for (start(); !flag;); }
CASE(uninstrumented_flag) { for (start(); !is_set();); }
CASE(tries_to_join) { for (start(); pthread_tryjoin_np(thread, 0);); }
CASE(locked_flag) {
  start();
  for (int done = 0; !done;)
    pthread_mutex_lock(&lock), done = plain, pthread_mutex_unlock(&lock);
}
CASE(data_race) {
  for (start(); !plain;); // warning: in a data race
}
static int *counts[] = {&zero, &plain, &zero};
CASE(racy_sum) {
  start();
  for (int sum = 0; !sum;) { // warning: in a data race
    sum = 0;
    for (int i = 0; i < 3; i++)
      sum += *counts[i];
  }
}
static int any_count(void) {
  for (int i = 0; i < 3; i++)
    if (*counts[i])
      return 1;
  return 0;
}
CASE(racy_predicate) {
  for (start(); !any_count();); // warning: in a data race
}
CASE(racy_guard) {
  start();
  for (int done = 0; !done;) // warning: in a data race
    if (__builtin_fabs(plain) > 0.5)
      done = 1;
}
static int hand_over(void) {
  static pthread_mutex_t other;
  pthread_mutex_lock(&other), pthread_mutex_unlock(&lock);
  for (int i = 0; i < 999; i++) keep(i);
  pthread_mutex_lock(&lock), pthread_mutex_unlock(&other);
  return plain;
}
CASE(lock_held_at_head) { for (pthread_mutex_lock(&lock), start(); !hand_over();); }
static __thread int own;
static void *set_locked(void *it) { return await_examination(getpid()), pthread_mutex_lock(&lock), *(int *)it = 1, pthread_mutex_unlock(&lock), it; }
OPAQUE int get_own(void) { pthread_mutex_lock(&lock); int it = own; return pthread_mutex_unlock(&lock), it; }
CASE(published_thread_local) { for (pthread_create(&thread, 0, set_locked, &own); !get_own();); }
static void *die_locked(void *it) { return await_examination(getpid()), pthread_mutex_lock(&lock), it; }
CASE(robust_mutex) {
  pthread_mutexattr_t robust;
  pthread_mutexattr_init(&robust), pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST), pthread_mutex_init(&lock, &robust);
  for (pthread_create(&thread, 0, die_locked, 0); pthread_mutex_lock(&lock) != EOWNERDEAD;) pthread_mutex_unlock(&lock);
}
static int try_take(void) { return __sync_synchronize(), plain ? keep(1) : 0; }
CASE(barrier) {
  for (start(); !try_take();); // warning: in a data race
}
CASE(endless_worker) {
  for (start();;) if (keep(0)) keep(1); // warning: another thread cancels it or exits
}
static void close_input(int number) { close(0); }
CASE(timer_closes) { for (in_a_second(close_input); read(0, &plain, 1) == 0;); } // warning: busy loop: read\(\) returns 0
static void set_plain(int number) { plain = number; }
CASE(plain_handler_flag) { for (signal(SIGUSR1, set_plain), in_a_second(set_plain); !plain;) keep(0); }
static void finish(int number) { printf("%d\n", number), exit(0); }
CASE(timer_exits) { for (in_a_second(finish);;); }
static sigjmp_buf out;
static void leave(int number) { siglongjmp(out, number); }
CASE(timer_jumps) { if (!sigsetjmp(out, 1)) for (in_a_second(leave);;); }
static void leave_late(int number) { time(0), siglongjmp(out, number); }
CASE(unsupported_handler) {
  for (signal(SIGUSR1, leave_late);;); // warning: a signal handler ends it
}
CASE(clock) { for (time_t end = time(0) + 2; time(0) < end;); }
CASE(shared_memory) {
  int *done = mmap(0, 4, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  IN_CHILD(*done = 1);
  while (!*done);
}
CASE(pipe) {
  int ends[2];
  keep(pipe2(ends, O_NONBLOCK));
  IN_CHILD(keep(write(ends[1], "", 1)));
  for (char byte; read(ends[0], &byte, 1) != 1;);
}
CASE(growing_file) {
  const int file = fileno(tmpfile());
  IN_CHILD(keep(pwrite(file, "", 1, 0)));
  for (char byte; read(file, &byte, 1) != 1;); // warning: unless a file that it reads changes
}
CASE(fills_the_disk) {
  while (write(1, "", 1) == 1); // warning: unless its output fails
}
#endif
