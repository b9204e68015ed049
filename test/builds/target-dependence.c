// Neither CBMC nor the host stands in for a target whose layouts they lack.
// REQUIRES: cbmc, m32
// RUN: for t in 'long double' 'struct { char c; int : 3; }'; do \
// RUN:   %not %check --engine cbmc,explore --property unreach-call %s -- --target=thumbv7m-none-eabi -ffreestanding "-DT=$t" | %FileCheck %s || exit 1; done
// CHECK-DAG: cbmc: not run: on this target
// CHECK-DAG: explore: the program needs its own target to run
void reach_error(void);
int main(void) {
  T two[2];
  if ((char *)&two[1] - (char *)two == 12)
    reach_error();
  return 0;
}
