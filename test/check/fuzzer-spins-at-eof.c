// A program that spins at the end of its input is still fuzzed. Waiting for the timer, this would take 13 minutes.
// REQUIRES: sandbox
// RUN: %check --engine libfuzzer --property valid-deref %s > %t; test $? = 2
// RUN: grep 'tested with 20,0.. executions' %t
#include <stdio.h>
int counts[2], *count = counts;
int main(void) {
  for (int c; (c = getchar()) != 256;)
    count[c & 1] = 1;
}
