// A compound assignment evaluates the right operand, then the lvalue, then reads and operates.
// RUN: %clang -fsyntax-only %plugin-cfa %s | %FileCheck %s

int *l(void), r(void);
void f(void) {
  *l() += r();
}

// CHECK-LABEL: function f:
// CHECK-NEXT:   l0 (entry, line 5):
// CHECK-NEXT:     --entry--> l1
// CHECK-NEXT:   l1 (line 6):
// CHECK-NEXT:     --call r()--> l2
// CHECK-NEXT:   l2 (line 6):
// CHECK-NEXT:     --return r()--> l3
// CHECK-NEXT:   l3 (line 6):
// CHECK-NEXT:     --call l()--> l4
// CHECK-NEXT:   l4 (line 6):
// CHECK-NEXT:     --return l()--> l5
// CHECK-NEXT:   l5 (line 6):
// CHECK-NEXT:     --*l()--> l6
// CHECK-NEXT:   l6 (line 6):
// CHECK-NEXT:     --read for *l() += r()--> l7
// CHECK-NEXT:   l7 (line 6):
// CHECK-NEXT:     --*l() += r()--> l8
// CHECK-NEXT:   l8 (line 7):
// CHECK-NEXT:     --end--> l9
// CHECK-NEXT:   l9 (exit, line 7):
