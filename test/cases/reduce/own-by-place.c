// case: TransVer's own format: an outcome identified by line, and the paths that it covers.
// verdict: true
// condition: own-by-place.txt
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
