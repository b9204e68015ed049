// break in the operand of a switch or in the initializer of a for belongs to the enclosing loop.
// RUN: %clang -fsyntax-only %plugin-cfa %s | %FileCheck %s

int g(void);
void f(int x) {
  while (g()) {
    switch (({
      if (x)
        break;
      g();
    })) {
    case 1:
      x++;
    }
    for (({
           if (x)
             break;
           g();
         });
         g();)
      x--;
  }
}

// CHECK-LABEL: function f:
// CHECK-NEXT:   l0 (entry, line 5):
// CHECK-NEXT:     --entry--> l1
// CHECK-NEXT:   l1 (loop head, line 6):
// CHECK-NEXT:     --call g()--> l2
// CHECK-NEXT:   l2 (line 6):
// CHECK-NEXT:     --return g()--> l3
// CHECK-NEXT:   l3 (line 6):
// CHECK-NEXT:     --[g()]--> l4
// CHECK-NEXT:     --[!g()]--> l18
// CHECK-NEXT:   l4 (line 8):
// CHECK-NEXT:     --[x]--> l18
// CHECK-NEXT:     --[!x]--> l5
// CHECK-NEXT:   l5 (line 10):
// CHECK-NEXT:     --call g()--> l6
// CHECK-NEXT:   l6 (line 10):
// CHECK-NEXT:     --return g()--> l7
// CHECK-NEXT:   l7 (line 7):
// CHECK-NEXT:     --[case 1]--> l8
// CHECK-NEXT:     --[none]--> l10
// CHECK-NEXT:   l8 (line 13):
// CHECK-NEXT:     --read for x++--> l9
// CHECK-NEXT:   l9 (line 13):
// CHECK-NEXT:     --x++--> l10
// CHECK-NEXT:   l10 (line 16):
// CHECK-NEXT:     --[x]--> l18
// CHECK-NEXT:     --[!x]--> l11
// CHECK-NEXT:   l11 (line 18):
// CHECK-NEXT:     --call g()--> l12
// CHECK-NEXT:   l12 (line 18):
// CHECK-NEXT:     --return g()--> l13
// CHECK-NEXT:   l13 (loop head, line 15):
// CHECK-NEXT:     --call g()--> l14
// CHECK-NEXT:   l14 (line 20):
// CHECK-NEXT:     --return g()--> l15
// CHECK-NEXT:   l15 (line 20):
// CHECK-NEXT:     --[g()]--> l16
// CHECK-NEXT:     --[!g()]--> l1
// CHECK-NEXT:   l16 (line 21):
// CHECK-NEXT:     --read for x----> l17
// CHECK-NEXT:   l17 (line 21):
// CHECK-NEXT:     --x----> l13
// CHECK-NEXT:   l18 (line 23):
// CHECK-NEXT:     --end--> l19
// CHECK-NEXT:   l19 (exit, line 23):
