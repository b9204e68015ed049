// case: the program ends only after its exit handler has run.
// automaton: balance.ia
// verdict: false
#include <stdlib.h>
extern int __VERIFIER_nondet_int(void);
static void take(void) {}
static void give(void) {}
static void last(void) { give(); }
int main(void) {
  atexit(last);
  take();
  if (__VERIFIER_nondet_int())
    take();
  return 0;
}
