// A slice's counterexample is replayed on the program, which reads further inputs through the same function.
// REQUIRES: cbmc, sandbox
// RUN: %not %check --engine slice --property unreach-call %s | %FileCheck %s
// CHECK: found by slice {{.*}} confirmed by running it
// CHECK-NEXT: input int 0
// CHECK-NEXT: input int 12345
// CHECK-NEXT: input int 0
// CHECK-NEXT: input int 678
int __VERIFIER_nondet_int(void);
void reach_error(void);
unsigned noise;
static void work(void) { noise++; noise *= 3; noise ^= 5; noise--; noise *= noise; noise += 7; noise /= 3; noise |= 8; }
static int next(void) { return __VERIFIER_nondet_int(); }
static void ignore(int value) { noise += value + next(); }
int main(void) {
  int first;
  noise = next();
  work();
  ignore(first = next());
  if (first == 12345 && next() == 678)
    reach_error();
}
