/* SPDX-License-Identifier: Apache-2.0 */
/* Confines an execution to one process. The program is compiled with -Dfork=transver_fork and
 * likewise for kill() and killpg(). Forking abandons the execution, and signals reach only the
 * process itself. */
#ifndef TRANSVER_SINGLE_PROCESS_H
#define TRANSVER_SINGLE_PROCESS_H

#include <errno.h>
#include <signal.h>
#include <unistd.h>

/* Defined by the harness: ends the execution without a result. */
static void give_up(void);

__attribute__((weak)) pid_t transver_fork(void) {
  give_up();
  return -1;
}

__attribute__((weak)) int transver_kill(pid_t process, int signal) {
  if (process == 0 || process == -1 || process == getpid() || process == -getpgrp())
    return signal ? raise(signal) : 0;
  errno = ESRCH;
  return -1;
}

__attribute__((weak)) int transver_killpg(pid_t group, int signal) {
  return transver_kill(-group, signal);
}

#endif
