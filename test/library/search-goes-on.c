// A bug that most inputs trigger does not hide another, and each is reported once.
// RUN: rm -rf %t.bugs && %not %fuzz %s | %FileCheck %s
// CHECK: error: division by zero
// CHECK-NOT: error: division
// CHECK: error: index -{{[0-9]+}} out of bounds
// CHECK-NOT: error:
static int ratio(const char *text) { return 100 / (text[0] == 'k'); }

int weigh(const char *text) {
  static const char weights[256];
  const int scale = ratio(text);
  return scale * weights[(signed char)text[1]];
}
