// continue in the condition of a do loop restarts the condition, which forms a loop even if it is empty.
// RUN: timeout 300 %clang -fsyntax-only %plugin-cfa %s | %FileCheck %s

int x;
void f(void) {
  do
    x++;
  while (({
    continue;
    x;
  }));
}

// CHECK-LABEL: function f:
// CHECK-NEXT:   l0 (entry, line 5):
// CHECK-NEXT:     --entry--> l1
// CHECK-NEXT:   l1 (line 6):
// CHECK-NEXT:     --read for x++--> l2
// CHECK-NEXT:   l2 (line 7):
// CHECK-NEXT:     --x++--> l3
// CHECK-NEXT:   l3 (loop head):
// CHECK-NEXT:     --> l3
// CHECK-NEXT:   l4 (unreachable, line 8):
// CHECK-NEXT:     --[({ continue; x; })]--> l1
// CHECK-NEXT:     --[!({ continue; x; })]--> l5
// CHECK-NEXT:   l5 (unreachable, line 12):
// CHECK-NEXT:     --end--> l6
// CHECK-NEXT:   l6 (exit, unreachable, line 12):
