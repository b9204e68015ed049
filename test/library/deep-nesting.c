// A substring is repeated often enough to exhaust the stack.
// RUN: rm -rf %t.bugs && %not %fuzz %s | %FileCheck %s
// CHECK: error: stack overflow [stack-overflow]
// CHECK: depth({{.*}} * "
unsigned depth(const char *text) { return *text ? 1 + depth(text + 1) : 0; }
