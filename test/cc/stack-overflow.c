// An overflow of the real stack is reported, and another crash is not.
// RUN: %transver-cc --property stack-overflow -g %s -o %t && ulimit -s 1024
// RUN: %not --crash %t 2>&1 | %FileCheck %s
// RUN: %not --crash %t null 2>%t.err && %not grep TransVer %t.err
// CHECK: ERROR: TransVer: the stack overflows
// CHECK: #5 {{.*}} in descend
// CHECK: SUMMARY: TransVer: stack-overflow
int *volatile null;
int descend(int n) { return n ? descend(n - 1) + 1 : *null; }
int main(int count, char **words) { return descend(count > 1 ? 9 : 1 << 30); }
