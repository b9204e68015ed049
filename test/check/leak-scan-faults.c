// The search for leaks is not an invalid access, although it reads a variable whose scope has ended, and although a weak
// variable has no address.
// REQUIRES: sandbox
// RUN: %check --engine libfuzzer --max-runs 20 --property memory-safety %s > %t; test $? = 2
// RUN: grep 'no violation found by fuzzing' %t
#include <stdlib.h>
extern void *absent __attribute__((weak));
void *kept;
int main(void) {
  kept = malloc(&absent ? 1 : 2);
  {
    void *inner = kept;
    kept = inner;
  }
  exit(0);
}
