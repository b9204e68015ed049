// The fuzzer keeps the meaning of GNU C89's %as, which allocates a string.
// REQUIRES: sandbox, x86-64
// RUN: %not %check --engine libfuzzer --property assert %s -- -w -std=gnu89 -D_GNU_SOURCE | %FileCheck %s
// CHECK: violated(assert)
#include <assert.h>
#include <stdio.h>
int main(void) {
  char *fixed, *read;
  if (sscanf("word", "%as", &fixed) == 1 && scanf("%as", &read) == 1)
    assert(*read != *fixed);
  return 0;
}
