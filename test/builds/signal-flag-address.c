// A signal handler's flag may also be read through a pointer that is not volatile.
// RUN: %check --engine shapes --property valid-deref %s; test $? = 2
#include <signal.h>
volatile sig_atomic_t flag;
int table[2];
void handle(int number) { flag = 9; }
int main(void) {
  signal(SIGINT, handle);
  flag = 0;
  return table[*(int *)&flag];
}
