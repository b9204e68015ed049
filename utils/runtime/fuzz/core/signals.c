/* SPDX-License-Identifier: Apache-2.0 */
#include "signals.h"
#include <pthread.h>
#include <time.h>

void tv_catch_signals(const int *signals, void (*handler)(int, siginfo_t *, void *)) {
  /* AddressSanitizer requires the stack to be aligned. */
  static char memory[1 << 18] __attribute__((aligned(16)));
  static const stack_t stack = {.ss_sp = memory, .ss_size = sizeof memory};
  const struct sigaction action = {.sa_sigaction = handler,
                                   .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART};
  mark_initialized(&action, sizeof action);
  sigaltstack(&stack, NULL);
  for (; *signals; signals++)
    sigaction(*signals, &action, NULL);
}

__attribute__((weak)) void _pthread_cleanup_pop(struct _pthread_cleanup_buffer *, int);

void tv_forget_cleanups(void) {
  if (_pthread_cleanup_pop)
    _pthread_cleanup_pop(&(struct _pthread_cleanup_buffer){0}, 0);
}

void tv_set_timer(int which, long milliseconds, int repeats) {
  const struct timeval time = {milliseconds / 1000, milliseconds % 1000 * 1000};
  const struct itimerval timer = {repeats ? time : (struct timeval){0}, time};
  mark_initialized(&timer, sizeof timer);
  setitimer(which, &timer, NULL);
}

int64_t tv_microseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * (int64_t)1000000 + now.tv_nsec / 1000;
}
