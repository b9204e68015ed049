// The size of an undefined array is unknown, so no index is known to be out of bounds.
//
// REQUIRES: sandbox
// RUN: %check --engine libfuzzer --max-runs 200 --property memory-safety %s; test $? = 2
// RUN: %check --engine explore --property unreach-call %s; test $? = 1
extern int a[];
extern _Bool __VERIFIER_nondet_bool(void);
extern void reach_error(void);
int main(void) {
  if (__VERIFIER_nondet_bool())
    return a[4100];
  if (!a[1])
    reach_error();
}
