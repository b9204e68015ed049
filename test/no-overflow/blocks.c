// The body of a block literal is not instrumented, and that is reported.
// RUN: %not %clang -fsyntax-only -fblocks %plugin-text %arg no-overflow %arg output=- %s 2>&1 | %FileCheck %s
// RUN: %clang -fsyntax-only -fblocks -Rpass %plugin-text %arg no-overflow %arg skip=remark %arg output=%t.c %s
// CHECK: blocks.c:[[@LINE+2]]:19: error: transver: the body of a block literal is not instrumented
int f(int x) {
  int (^b)(int) = ^(int y) { return x + y; };
  return b(1);
}
