// case: every acquired resource has been released at program exit.
// automaton: balance.ia
// verdict: true
extern int __VERIFIER_nondet_int(void);
static void take(void) {}
static void give(void) {}
int main(void) {
  take();
  if (__VERIFIER_nondet_int())
    take(), give();
  give();
  return 0;
}
