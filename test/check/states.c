// The engine `states` decides an endless loop with finitely many states.
//
// REQUIRES: sandbox, m32
// RUN: %check --property unreach-call --engine states %s -- -DBAD='(mode ^ 1) == 96' | %FileCheck %s
// RUN: %check --property unreach-call --engine states %s -- -DBAD='(mode ^ 1) == 96' -m32 | %FileCheck %s
// CHECK: proved by states
//
// RUN: %not %check --property unreach-call --engine states %s -- -DBAD='mode == 5 && steps == 80' | %FileCheck %s --check-prefix=DEEP
// DEEP: found by states {{.*}} confirmed
//
// RUN: %not %check --property unreach-call --engine states %s -- -DBAD='steps > 2 && unset[mode & 1] == 77' | %FileCheck %s --check-prefix=UNSET
// UNSET: uses an uninitialized value
//
// RUN: %not %check --property unreach-call --engine states %s -- -DBAD='__VERIFIER_nondet_int() / 7 == 1234' | %FileCheck %s --check-prefix=WIDE
// WIDE: an input has too many values
//
// These are not part of a saved state.
// RUN: %not %check --property unreach-call --engine states %s -- -DBAD='rand() == 5' | %FileCheck %s --check-prefix=HIDDEN
// RUN: %not %check --property unreach-call --engine states %s -- -DBAD='++own == 99999999' | %FileCheck %s --check-prefix=HIDDEN
// HIDDEN: states: the program uses
extern int __VERIFIER_nondet_int(void), rand(void);
extern void reach_error(void);

int mode, steps;
_Thread_local int own;

int main(void) {
  int unset[2];
  for (;;) {
    int key = __VERIFIER_nondet_int();
    if (key < 1 || key > 3)
      return 0;
    mode = mode * key + 1;
    while (mode > 12)
      mode ^= mode & (mode - 1) ? mode & -mode : mode ^ 3;
    steps = (steps + 1) % 90;
    if (BAD)
      reach_error();
  }
}
