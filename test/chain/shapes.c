// CBMC verifies the bit operation and the shape analysis the loop, but an error after many iterations remains.
//
// REQUIRES: cbmc
// RUN: %chain --first cbmc --then shapes --max-unwind 2 --reducer product %s -- -DMOST=50 | grep 'proved by shapes'
// RUN: %chain --first cbmc --then shapes --max-unwind 2 --reducer identity %s -- -DMOST=50; test $? = 2
// RUN: %chain --first cbmc --then shapes --max-unwind 2 %s -- -DMOST=49; test $? = 2
extern unsigned __VERIFIER_nondet_uint(void);
extern void reach_error(void);
int main(void) {
  unsigned x = __VERIFIER_nondet_uint(), level = 0;
  if (x) {
    if ((x & -x) == 3)
      reach_error();
    return 0;
  }
  while (__VERIFIER_nondet_uint()) {
    level = level < 50 ? level + 1 : 0;
    if (level > MOST)
      reach_error();
  }
}
