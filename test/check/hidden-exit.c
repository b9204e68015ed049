// Without its model, a library function that ends the program prevents the proof of a check at exit.
// RUN: %not %check --models no --engine none --property lock %s | grep -x unknown
// RUN: %check --models no --engine none --property lock %s -- -DRETURNS | grep -x proved
#include <err.h>
void lock(void) {}
void unlock(void) {}
int main(void) {
  lock();
#ifndef RETURNS
  errx(1, "failed");
#endif
  unlock();
}
