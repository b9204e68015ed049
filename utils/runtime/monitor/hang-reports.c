/* SPDX-License-Identifier: Apache-2.0 */
/* The client of the hang detector (hangs.h), if that is linked. */
#include "../hangs/hangs.h"
#include "reports.h"
#include "standard-error.h"
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#pragma weak __transver_hang_settings
#pragma weak __transver_catch_recursion
#pragma weak __transver_examine_signal

static void warn_of_hang(const char *where, const struct HangReply *reply) {
  /* Once for each loop. */
  static uint64_t loops[MAX_PLACES];
  if (__atomic_exchange_n(&loops[reply->PC % MAX_PLACES], reply->PC, __ATOMIC_RELAXED) == reply->PC)
    return;
  lock();
  const struct stack *stack = record_stack(where, (void *)(uintptr_t)reply->PC, MAX_FRAMES);
  if (!is_suppressed(stack)) {
    report_length = 0;
    append("%s: warning: %s", where, reply->Message);
    if (!settings.is_brief) {
      report_length = strlen(where);
      append(": warning\n==%d==WARNING: TransVer: %s\n", (int)getpid(), reply->Message);
      append_stack(stack);
      append("%s  The program continues.", reply->Details);
    }
    print_warning(report_text);
  }
  unlock();
}

/* All instrumented libraries of a process use one definition. */
API void __transver_report_hang(const struct HangReply *reply) {
  char text[sizeof reply->Location + 64];
  if (reply->Verdict == HangUnavailable) {
    snprintf(text, sizeof text, "transver: warning: hangs may go undetected: %s", reply->Message);
    print_warning(text);
    return;
  }
  snprintf(text, sizeof text, "%s: %s", reply->Location,
           reply->Verdict == HangDeepRecursion ? "stack-overflow" : "termination");
  lock();
  const char *where = intern(text);
  unlock();
  struct finding finding = {0, reply->Message, "", 0, 0, 1};
  if (reply->Verdict == HangNoProgress)
    warn_of_hang(where, reply);
  else
    raise_violation(
        (struct violation){where, (void *)(uintptr_t)reply->PC, &finding, reply->Details, 0});
}

void __transver_on_hang(const struct HangReply *reply) {
  if (!settings.replies) {
    __transver_report_hang(reply);
    return;
  }
  const int file = open(settings.replies, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0666);
  if (write(file, reply, sizeof *reply) < 0 || reply->Verdict >= HangInfinite)
    _exit(EXIT_FAILURE);
  close(file);
}

static void __transver_on_sample(int number, siginfo_t *info, void *context) {
  (void)number, (void)info;
  __transver_examine_signal(HangAtSample, context);
  /* A limit on the address space would not work with a sanitizer. */
  enum { MAX_KILOBYTES = 3 << 20 };
  struct rusage usage;
  if (getrusage(RUSAGE_SELF, &usage) == 0 && usage.ru_maxrss > MAX_KILOBYTES)
    raise(SIGKILL);
}

/* The time may be spent in a recursion, or in many short activations of a loop. */
static void start_sampling(void) {
  const struct sigaction action = {.sa_sigaction = __transver_on_sample,
                                   .sa_flags = SA_SIGINFO | SA_RESTART};
  struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGRTMAX - 3};
  struct sigaction old;
  int timer;
  if (sigaction(event.sigev_signo, 0, &old) == 0 && old.sa_handler == SIG_DFL &&
      sigaction(event.sigev_signo, &action, 0) == 0 &&
      syscall(SYS_timer_create, CLOCK_PROCESS_CPUTIME_ID, &event, &timer) == 0)
    syscall(SYS_timer_settime, timer, 0, &(struct itimerspec){{1, 0}, {0, 300000000}}, 0);
}

__attribute__((constructor(102))) static void start_hang_detector(void) {
  if (!&__transver_hang_settings)
    return;
  const int error = errno;
  read_options();
  __transver_hang_settings.analyzer = settings.analyzer;
  __transver_catch_recursion();
  if (settings.replies) {
    __transver_hang_settings.describes_progress = 1;
    /* An empty reply shows that the program is monitored. */
    __transver_on_hang(&(struct HangReply){0});
    start_sampling();
  }
  errno = error;
}
