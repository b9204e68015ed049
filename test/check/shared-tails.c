// A backward jump that only shares code needs no unwinding.
//
// REQUIRES: cbmc
// RUN: %check --property unreach-call --engine cbmc --max-unwind 1 %s | %FileCheck %s
// CHECK: proved by cbmc
//
// A variable is still indeterminate each time its block is entered.
// RUN: %not %check --property unreach-call --engine cbmc %s -- -DSTALE | %FileCheck %s --check-prefix=STALE
// STALE: {{^(violated|unknown)}}
extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);

int main(void) {
  int x = __VERIFIER_nondet_int(), y;
#ifdef STALE
  {
    int inner = 1;
  again:
    if (inner != 1)
      reach_error();
  }
  if (x++ == 3)
    goto again;
#endif
  if (x & 1) {
    y = x - 1;
  tail:
    if (y & 1)
      reach_error();
  } else {
    y = x;
    goto tail;
  }
}
