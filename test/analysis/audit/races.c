// An access that the lock sets call safe is tested. A write beyond its array, which they assume not to happen, makes it race.
// REQUIRES: tsan
// RUN: %transver-cc --property audit -w -fsanitize=thread %s -o %t && %t
// RUN: %t spoil 2> %t.out; grep 'inferred not to race' %t.out
#include <pthread.h>
int own[1], other[1];
long at;
void *work(void *none) {
  *(own + at) = 1;
  return none;
}
int main(int argc, char **argv) {
  pthread_t thread;
  at = argc > 1 ? other - own : 0;
  pthread_create(&thread, 0, work, 0);
  other[0] = 2;
  pthread_join(thread, 0);
}
