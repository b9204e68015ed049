// A proof states what it assumes about assembly code, whose outputs are not ignored.
// REQUIRES: cbmc, x86-64
// RUN: %not %check --engine slice --property unreach-call %s -- -DOUT=other | grep 'holds if assembly code'
// RUN: %check --engine slice --property unreach-call --preconditions any %s -- -DOUT=other | grep 'assuming that assembly code'
// RUN: %not %check --engine slice --property unreach-call --strict %s -- -DOUT=other | grep -x unknown
// RUN: %not %check --engine slice --property unreach-call %s -- -DOUT=state | grep -x unknown
int __VERIFIER_nondet_int(void);
void reach_error(void);
unsigned noise;
static void work(void) { noise++; noise *= 3; noise ^= 5; noise--; noise *= noise; noise += 7; noise /= 3; noise |= 8; }
int state, other;
int main(void) {
  work();
  __asm__("movl $1, %0" : "=r"(OUT));
  if (state)
    reach_error();
}
