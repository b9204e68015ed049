// The reproducer's command omits -w, which the driver adds to all queries but the first.
// REQUIRES: sandbox
// RUN: %not %check --engine explore --property no-overflow %s -- -w -DSTEP=1 | %FileCheck %s
// CHECK: without TransVer: {{.*}}reproducer-without-w.c -DSTEP=1 -o
int main(void) {
  int largest = 2147483647;
  return largest + STEP;
}
