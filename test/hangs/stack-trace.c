// A signal is blocked while the analyzer runs. Its handler can still unwind to the loop, as a fuzzer's does for a timeout.
// RUN: %monitored %s -o %t && %t
#define _GNU_SOURCE
#include <execinfo.h>
#include <signal.h>
#include <sys/time.h>
#include <unistd.h>

static void *caller_of_main;

static void on_timer(int number, siginfo_t *info, void *context) {
  const unsigned short *next = (void *)((ucontext_t *)context)->uc_mcontext.gregs[REG_RIP];
  if (next[-1] != 0x050f) // Only the monitor executes `syscall`.
    return;
  void *frames[32];
  for (int i = backtrace(frames, 32); i--;)
    if (frames[i] == caller_of_main)
      _exit(0);
  _exit(1);
}

int main(void) {
  caller_of_main = __builtin_return_address(0);
  backtrace(&(void *){0}, 1); // Loads the unwinder.
  sigaction(SIGALRM, &(struct sigaction){.sa_sigaction = on_timer, .sa_flags = SA_SIGINFO}, 0);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 1000}, {0, 1000}}, 0);
  for (volatile unsigned long left = 1ul << 35; left; left--)
    ;
  return 2;
}
