// A model checker solves a comparison whose operands are not in the input.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 3000 %s | %FileCheck %s
// RUN: %open %fuzz --max-runs 3000 --assist no %s
// REQUIRES: cbmc
// CHECK: error: null pointer dereference
// CHECK: basic blocks reached by cbmc
int unlock(unsigned code) {
  int *secret = 0;
  if (code * 2654435761u + 12345 == 0xdeadbeef)
    return *secret;
  return 0;
}
