// An undeclared input function has its conventional type, not int.
// REQUIRES: cbmc, sandbox
// RUN: %not %check --engine slice --property unreach-call %s -- -w | grep '^violated'
void reach_error(void);
unsigned noise;
int main(void) {
  noise++;
  noise *= 3;
  noise ^= 5;
  noise--;
  long long wide = __VERIFIER_nondet_longlong();
  if (wide == 5000000000)
    reach_error();
}
