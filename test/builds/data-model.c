// Provers and executions agree with the compiler on the data model of a Cortex-M.
// REQUIRES: cbmc, m32
// RUN: for e in cbmc invariants; do %check --engine $e --property unreach-call %s -- --target=thumbv7m-none-eabi -ffreestanding -fshort-enums -DIS=0 | grep "proved by $e" || exit 1; done
// RUN: %not %check --engine cbmc --property unreach-call %s -- --target=thumbv7m-none-eabi -ffreestanding -fshort-enums -DIS=1 | %FileCheck %s
// CHECK: confirmed by running it on the host with the target's data model
void reach_error(void);
typedef enum { A, B } small;
struct wide { char c; long long l; } wide;
int main(void) {
  struct { int n; } in = {511}, *p = &in;
  small s = p->n;
  char c = p->n;
  if ((s == 255 && c == '\xff' && c > 0 && (char *)&wide.l - &wide.c == 8 && sizeof(long) == 4) == IS)
    reach_error();
  for (int i = 0; i < 2; i++)
    ;
  return 0;
}
