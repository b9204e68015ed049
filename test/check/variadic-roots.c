// A variadic argument keeps its block reachable during the call, and no longer.
//
// REQUIRES: sandbox
// RUN: %check --engine explore --property memory-safety %s -- -DFIRST=1; test $? != 1 -a $? != 3
// RUN: %check --engine explore --property memory-safety %s -- -DFIRST=0 > %t; test $? = 1
// RUN: grep 'can no longer be freed' %t
#include <stdlib.h>
struct pair { long n; void *p; };
static struct pair make(void) { return (struct pair){1, malloc(1)}; }
static void stop(int now, ...) {
  if (now)
    exit(0);
}
int main(void) {
  stop(FIRST, malloc(4), (unsigned long)malloc(4), make());
  stop(1);
}
