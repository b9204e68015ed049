// The message of a static assertion has no type, which must not crash the analyses.
// RUN: %check --engine none %s | %FileCheck %s
// CHECK: memory errors {{ *}}proved
int main(void) { _Static_assert(sizeof(char) == 1, "a byte"); }
