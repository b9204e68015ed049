// The fuzzer's first execution leaves the loops that continue while an input is nonzero.
// RUN: %not %check --engine libfuzzer --property unreach-call %s | grep '^violated'
int __VERIFIER_nondet_int(void);
void reach_error(void);
int main(void) {
  for (int i = 0; i < 100000; i++)
    while (__VERIFIER_nondet_int())
      ;
  reach_error();
}
