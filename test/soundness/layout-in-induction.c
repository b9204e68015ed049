// Loop abstraction sees the layout of the target, too.
// REQUIRES: m32
// RUN: %check --engine invariants --max-refinements 2 --property unreach-call %s -- -m32 -DSIZE=12
// RUN: %check --engine invariants --max-refinements 2 --property unreach-call %s -- -m32 -DSIZE=16; test $? = 2
void reach_error(void);
int __VERIFIER_nondet_int(void);
int main(void) {
  struct { char tag; long long value; } s;
  while (__VERIFIER_nondet_int())
    if (sizeof s != SIZE)
      reach_error();
}
