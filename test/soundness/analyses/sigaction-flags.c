// case: sigaction() reads the flags, but not the restorer.
// property: uninitialized
// RUN: %faulty %s
#include <signal.h>
int main(void) {
  struct sigaction action;
  action.sa_handler = SIG_IGN;
  sigemptyset(&action.sa_mask);
  sigaddset(&action.sa_mask, SIGHUP);
  sigaction(SIGINT, &action, 0);
}
