// A later verifier gets slices of the residual program. Here they lack the unbounded loop.
//
// REQUIRES: cbmc, sandbox
// RUN: %chain --first intervals --then cbmc --max-unwind 2 %s -- -DBAD=3 | grep 'in a slice'
// RUN: %chain --first intervals --then cbmc --max-unwind 2 --reducer identity %s -- -DBAD=3; test $? = 2
// RUN: %chain --first intervals --then cbmc --max-unwind 2 %s -- -DBAD=4 > %t; test $? = 1 && grep 'confirmed by running it' %t
extern unsigned __VERIFIER_nondet_uint(void);
extern void reach_error(void);
unsigned table[4];
int main(void) {
  for (unsigned i = 0; __VERIFIER_nondet_uint(); i++) {
    table[i % 4] += i;
    table[0] ^= table[1];
    table[2] ^= table[3];
  }
  unsigned x = __VERIFIER_nondet_uint();
  if ((x & -x) == BAD)
    reach_error();
}
