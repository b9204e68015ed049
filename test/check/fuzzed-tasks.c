// The fuzzer supplies the long sequences of small values that reactive verification tasks need.
// REQUIRES: sandbox
// RUN: %check --engine libfuzzer --property unreach-call %s > %t; test $? = 1
int __VERIFIER_nondet_int(void);
void reach_error(void);
int main(void) {
  for (unsigned step = 0, sum = 0; step < 400; step++) {
    unsigned event = __VERIFIER_nondet_int();
    if (event < 1 || event > 3)
      return 0;
    if ((sum += event) > 700)
      reach_error();
  }
}
