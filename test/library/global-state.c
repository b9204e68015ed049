// Each execution starts from the initial values of the globals, so the reported calls suffice.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 3000 %s | %FileCheck %s
// CHECK: error: index 4 out of bounds
// CHECK: remember(0), 5 times
static int history[4], count;

void remember(int value) { history[count++] = value; }
