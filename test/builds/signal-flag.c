// A handler that only sets a volatile flag, and a known ioctl() request, do not prevent proofs.
// RUN: %check --engine shapes --property valid-deref %s
// RUN: %check --engine none --property division-by-zero %s
// RUN: sed 's/^static volatile/static/' %s > %t.c; %check --engine shapes --property valid-deref %t.c; test $? = 2
// RUN: sed 's/(1, TIOCGWINSZ/(1, 0x1234/' %s > %t.c; %check --engine shapes --property valid-deref %t.c; test $? = 2
#include <signal.h>
#include <stdio.h>
#include <sys/ioctl.h>

static volatile sig_atomic_t resized;
static void note(int number) { resized = number; }

int main(void) {
  struct winsize size = {0};
  signal(SIGWINCH, note);
  if (ioctl(1, TIOCGWINSZ, &size) != 0)
    return 1;
  for (int i = 0; i < size.ws_col; i++)
    putchar('-');
  return 0;
}
