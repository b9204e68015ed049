/* SPDX-License-Identifier: Apache-2.0 */
/* <signal.h>. The plugin inserts a call of __model_signals() wherever the program could observe a
 * signal (plugin/passes/link/Signals.h). */
#include "models.h"
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

/* __MODEL_SIGNALS is the number of signals that each call of __model_signals() may deliver, or 0
 * if the program has no handler. If it is defined, the plugin also defines __model_call_handler(),
 * which calls the handlers directly. */
#ifdef __MODEL_SIGNALS
void __model_call_handler(void (*by)(int), int number, void *info);
#else
#define __MODEL_SIGNALS 1
#define __model_call_handler(by, number, info) by(number)
#endif

/* The disposition of signal N is at index N - 1. The parent process may leave any signal ignored.
 */
enum { last_signal = 64 };
static __sighandler_t handlers[last_signal];
static _Bool are_known[last_signal];
static int flags[last_signal];
static int last_handled; /* the last signal given a handler, or 0 */

static _Bool is_function(int number) {
  return handlers[number - 1] != SIG_DFL && handlers[number - 1] != SIG_IGN;
}
#if __MODEL_SIGNALS > 0
static _Bool is_handling;
static void handle(int number) {
  const __sighandler_t by = handlers[number - 1];
  if (flags[number - 1] & (int)SA_RESETHAND)
    handlers[number - 1] = SIG_DFL;
  siginfo_t info;
  if (flags[number - 1] & SA_SIGINFO)
    __model_bytes(&info, sizeof info), info.si_signo = number;
  is_handling = 1;
  __model_call_handler(by, number, &info);
  is_handling = 0;
}
/* May deliver one arbitrary signal. The driver recognizes signals in a replayed counterexample by
 * the name of this function (replay/Replay.cpp). */
__attribute__((noinline)) static void may_come(void) {
  const int number = (int)__model_within(1, last_signal);
  if (is_function(number) && __VERIFIER_nondet_bool())
    handle(number);
}
#endif
void __model_signals(void) {
#if __MODEL_SIGNALS > 0
  if (!last_handled || is_handling)
    return;
  may_come();
#if __MODEL_SIGNALS > 1
  may_come();
#endif
#if __MODEL_SIGNALS > 2
  may_come();
  may_come();
#endif
#endif
}
void __model_await_signal(void) {
#if __MODEL_SIGNALS > 0
  int number = (int)__model_within(1, last_signal);
  number = is_function(number) ? number : last_handled;
  if (number && !is_handling && is_function(number))
    handle(number);
#endif
}

static _Bool is_invalid(int number) {
  if (number > 0 && number <= last_signal && number != SIGKILL && number != SIGSTOP &&
      number != 32 && number != 33)
    return 0;
  errno = EINVAL;
  return 1;
}
static __sighandler_t disposition(int number) {
  if (!are_known[number - 1]) {
    are_known[number - 1] = 1;
    handlers[number - 1] = __VERIFIER_nondet_bool() ? SIG_IGN : SIG_DFL;
  }
#if __MODEL_SIGNALS > 0
  /* A one-shot handler may already have run and been reset. */
  if (flags[number - 1] & (int)SA_RESETHAND && is_function(number) && !is_handling &&
      __VERIFIER_nondet_bool())
    handle(number);
#endif
  return handlers[number - 1];
}
static void install(int number, __sighandler_t handler, int how) {
  are_known[number - 1] = 1;
  handlers[number - 1] = handler;
  flags[number - 1] = how;
  last_handled = is_function(number) ? number : last_handled;
  __model_signals();
}
static __sighandler_t install_simply(int number, __sighandler_t handler, int how) {
  if (is_invalid(number))
    return SIG_ERR;
  const __sighandler_t old = disposition(number);
  install(number, handler, how);
  return old;
}
__sighandler_t signal(int number, __sighandler_t handler) {
  return install_simply(number, handler, SA_RESTART);
}
__sighandler_t bsd_signal(int number, __sighandler_t handler) {
  return install_simply(number, handler, SA_RESTART);
}
__sighandler_t ssignal(int number, __sighandler_t handler) {
  return install_simply(number, handler, SA_RESTART);
}
__sighandler_t sysv_signal(int number, __sighandler_t handler) {
  return install_simply(number, handler, (int)SA_RESETHAND | SA_NODEFER);
}
int sigaction(int number, const struct sigaction *__restrict next,
              struct sigaction *__restrict old) {
  const struct sigaction copy = next ? *next : (struct sigaction){.sa_flags = 0};
  /* The dispositions of these two can be read, but not changed. */
  if ((next || (number != SIGKILL && number != SIGSTOP)) && is_invalid(number))
    return -1;
  if (old) {
    const __sighandler_t was = disposition(number);
    __model_bytes(old, sizeof *old);
    old->sa_handler = was;
    old->sa_flags = flags[number - 1] | (old->sa_flags & 1 << 26 /* glibc adds SA_RESTORER */);
  }
  if (next)
    install(number, copy.sa_handler, copy.sa_flags);
  return 0;
}

/* A signal that a fault would cause too ends the process as a crash. Properties observe only some.
 */
static void may_crash(_Bool is_to_itself, int number) {
  BEYOND(is_to_itself &&
             (number == SIGABRT || number == SIGSEGV || number == SIGBUS || number == SIGILL ||
              number == SIGFPE || number == SIGTRAP || number == SIGSYS),
         a_program_that_crashes_itself_with_a_signal);
}
static int send(int number) {
  /* This name makes the verdict state the assumption that the program starts with no signal
   * ignored or blocked. */
  enum { __model_ignores_no_signal };
  if (number < 0 || number > last_signal || number == 32 || number == 33) {
    errno = EINVAL;
    return -1;
  }
  if (number == 0 || handlers[number - 1] == SIG_IGN)
    return 0;
#if __MODEL_SIGNALS > 0
  if (is_function(number)) {
    handle(number);
    return 0;
  }
#endif
  may_crash(1, number);
  switch (number) {
  case SIGABRT:
    abort();
  case SIGCHLD:
  case SIGCONT:
  case SIGURG:
  case SIGWINCH:
  case SIGSTOP: /* Assume that another process resumes this one. */
  case SIGTSTP:
  case SIGTTIN:
  case SIGTTOU:
    return 0;
  default:
    _exit(128 + number);
  }
}
int raise(int number) { return send(number); }
int kill(pid_t process, int number) {
#if __MODEL_SIGNALS > 0
  if (number > 0 && number <= last_signal && __model_is_this(process) && is_function(number)) {
    handle(number);
    return 0;
  }
#endif
  may_crash(process <= 0 || __model_is_this(process), number);
  return __model_status();
}
int sigemptyset(sigset_t *set) {
  *set = (sigset_t){0};
  return 0;
}
int sigfillset(sigset_t *set) {
  __model_bytes(set, sizeof *set);
  return 0;
}
int sigaddset(sigset_t *set, int number) {
  return (void)number, __model_bytes(set, sizeof *set), __model_status();
}
int sigdelset(sigset_t *set, int number) {
  return (void)number, __model_bytes(set, sizeof *set), __model_status();
}
int sigismember(const sigset_t *set, int number) {
  const int result = ((void)*set, (void)number, (int)__model_within(-1, 1));
  if (result < 0)
    errno = EINVAL;
  return result;
}
int sigprocmask(int how, const sigset_t *__restrict set, sigset_t *__restrict old) {
  __model_reads(set, set ? sizeof(long) : 0);
  if (old)
    __model_bytes(old, sizeof *old);
  return __model_status();
}
int killpg(pid_t group, int number) { return may_crash(1, number), __model_status(); }
int sigaltstack(const stack_t *__restrict next, stack_t *__restrict old) {
  return __model_old(old), __model_status();
}
FILLS(sigpending, sigset_t *to)
int sigsuspend(const sigset_t *mask) { return __model_fail(-1); }
int sigwait(const sigset_t *__restrict set, int *__restrict to) {
  *to = (int)__model_within(1, 64);
  return __model_natural();
}
static int waited(siginfo_t *to) {
  if (to)
    __model_bytes(to, sizeof *to);
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : (int)__model_within(1, 64);
}
int sigwaitinfo(const sigset_t *__restrict set, siginfo_t *__restrict to) { return waited(to); }
int sigtimedwait(const sigset_t *__restrict set, siginfo_t *__restrict to,
                 const struct timespec *__restrict time) {
  return waited(to);
}
int sigqueue(pid_t process, int number, const union sigval value) {
  return may_crash(__model_is_this(process), number), __model_status();
}
void psignal(int number, const char *text) { COMPLAINS(); }
int __libc_current_sigrtmin(void) { return 34; }
int __libc_current_sigrtmax(void) { return 64; }
