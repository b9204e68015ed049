// dump-analysis=intervals prints the interval of each variable at each location.
// RUN: %clang -fsyntax-only %plugin %arg dump-analysis=intervals %s | %FileCheck %s

int count(int *p) {
  int i = 0;
  while (i < 10)
    i++;
  if (i != 10)
    return -1;
  return p ? *p : 0;
}

// CHECK-LABEL: function count:
// CHECK:      {i: [0, 10]}
// CHECK-NEXT:   --i < 10-->
// CHECK:      {i: [0, 9]}
// CHECK-NEXT:   --read for i++-->
// CHECK:      {i: [10, 10]}
// CHECK-NEXT:   --i != 10-->
// CHECK:      {unreachable}
// CHECK-NEXT:   ---1-->
// CHECK:      {p: nonnull, i: [10, 10]}
// CHECK-NEXT:   --*p-->
