// dump-analysis=aggregate-init prints the parts that may be uninitialized.
// RUN: %clang -fsyntax-only %plugin %arg dump-analysis=aggregate-init %s | %FileCheck %s

struct point {
  int x, y;
};

void origin(struct point *p) {
  p->x = 0;
  p->y = 0;
}

// CHECK-LABEL: function origin:
// CHECK:      {*p}
// CHECK:        --p->x = 0-->
// CHECK-NEXT: {*p#1}
// CHECK:        --p->y = 0-->
// CHECK-NEXT: {}
