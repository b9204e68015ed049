// A hang that the fuzzer finds overrides a result whose condition is false.
// REQUIRES: sandbox, x86-64
// RUN: %not %check --property termination --max-runs 2000 %s | %FileCheck %s
// CHECK: 1 loop: 0 proved, 0 proved with assumptions, 1 conditional, 0 violated
// CHECK: 1 loop: 0 proved, 0 proved with assumptions, 1 violated
struct node { struct node *next; };

void walk(int closes) {
  struct node a = {0}, b = {&a};
  if (closes > 0)
    a.next = &b;
  for (struct node *p = &a; p; p = p->next) {}
}
