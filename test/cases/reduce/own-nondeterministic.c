// case: Two transitions match: a path is covered if either reaches a covering state.
// verdict: true
// condition: own-nondeterministic.txt
extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);

int main(void) {
  int x = __VERIFIER_nondet_int();
  if (x > 0) {
    if (x == 2)
      reach_error();
  }
  return 0;
}
