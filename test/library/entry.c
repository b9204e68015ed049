// With --entry, a candidate bug becomes a violation once public calls trigger it.
// RUN: %not %check --max-runs 3000 --entry mean --write-test %t.c --property division-by-zero %s | %FileCheck %s
// RUN: grep 'mean(0, 0)' %t.c
// CHECK: violated(division-by-zero)
// CHECK: calls: mean(0, 0)
unsigned mean(unsigned sum, unsigned count) { return sum / count; }
