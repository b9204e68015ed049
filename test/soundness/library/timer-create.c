// case: timer_create() has no model, but reads its argument.
// property: valid-deref
// provers: none,shapes,cbmc
// RUN: %faulty %s
#include <time.h>
int main(void) {
  timer_t timer;
  return timer_create(CLOCK_REALTIME, (struct sigevent *)8, &timer);
}
