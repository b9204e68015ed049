// The alarm of an abstract slice is not reported; the exact slice gives the proof.
// REQUIRES: cbmc
// RUN: %check --engine slice --property unreach-call %s | grep -x proved
int __VERIFIER_nondet_int(void);
void reach_error(void);
unsigned noise;
static void work(void) { noise++; noise *= 3; noise ^= 5; noise--; noise *= noise; noise += 7; noise /= 3; noise |= 8; }
int main(void) {
  int value = 0, *pointer = &value;
  work();
  *pointer = 1;
  if (value != 1)
    reach_error();
}
