// A loop that only a signed overflow ends is not proved to end. An overflow elsewhere does not matter.
// REQUIRES: cbmc, sandbox
// RUN: check() { %check --property termination --max-refinements 10 %s "$@"; }
// RUN: for e in shapes ranking; do check --engine $e -- -DSTEP=++; test $? = 2 || exit 1; done
// RUN: for e in shapes ranking; do check --engine $e -- -DSTEP=-- || exit 1; done
int __VERIFIER_nondet_int(void);
int main(void) {
  int sum = 0;
  for (int i = __VERIFIER_nondet_int(); i > 0; i STEP)
    sum += i;
  return sum;
}
