// case: longjmp returns, with the lock held, to a location first reached without it.
// verdict: false
// automaton: lock.spc
#include <setjmp.h>
void lock(void) {}
void unlock(void) {}
static jmp_buf place;
int main(void) {
  int again = setjmp(place);
  lock();
  if (!again)
    longjmp(place, 1);
  unlock();
  return 0;
}
