// A jump to an expression evaluates all of it, whatever its statement expressions jump over.
// RUN: %clang -fsyntax-only %plugin-cfa %s | %FileCheck %s

int g(void);
int f(int x) {
  if (x)
    goto end;
  x = (g() ? 2 : ({
        if (x)
          g();
        1;
      })) +
      ({
        while (x)
          x--;
        3;
      });
end:
  return x;
}

// CHECK-LABEL: function f:
// CHECK-NEXT:   l0 (entry, line 5):
// CHECK-NEXT:     --entry--> l1
// CHECK-NEXT:   l1 (line 6):
// CHECK-NEXT:     --[x]--> l14
// CHECK-NEXT:     --[!x]--> l2
// CHECK-NEXT:   l2 (line 8):
// CHECK-NEXT:     --call g()--> l3
// CHECK-NEXT:   l3 (line 8):
// CHECK-NEXT:     --return g()--> l4
// CHECK-NEXT:   l4 (line 8):
// CHECK-NEXT:     --[g()]--> l8
// CHECK-NEXT:     --[!g()]--> l5
// CHECK-NEXT:   l5 (line 9):
// CHECK-NEXT:     --[x]--> l6
// CHECK-NEXT:     --[!x]--> l8
// CHECK-NEXT:   l6 (line 10):
// CHECK-NEXT:     --call g()--> l7
// CHECK-NEXT:   l7 (line 10):
// CHECK-NEXT:     --return g()--> l8
// CHECK-NEXT:   l8 (line 8):
// CHECK-NEXT:     --g() ? 2 : ({ if (x) g(); 1; })--> l9
// CHECK-NEXT:   l9 (loop head, line 14):
// CHECK-NEXT:     --[x]--> l10
// CHECK-NEXT:     --[!x]--> l12
// CHECK-NEXT:   l10 (line 15):
// CHECK-NEXT:     --read for x----> l11
// CHECK-NEXT:   l11 (line 15):
// CHECK-NEXT:     --x----> l9
// CHECK-NEXT:   l12 (line 12):
// CHECK-NEXT:     --(g() ? 2 : ({ if (x) g(); 1; })) + ({ while (x) x--; 3; })--> l13
// CHECK-NEXT:   l13 (line 8):
// CHECK-NEXT:     --x = (g() ? 2 : ({ if (x) g(); 1; })) + ({ while (x) x--; ...--> l14
// CHECK-NEXT:   l14 (label end, line 18):
// CHECK-NEXT:     --return x--> l15
// CHECK-NEXT:   l15 (exit, line 20):
