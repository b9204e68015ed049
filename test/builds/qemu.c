// Counterexamples for Linux on other processors run under qemu-user.
// SLOW: each target has its own C library and emulator.
// REQUIRES: cbmc, qemu-arm, qemu-aarch64, qemu-riscv64
// RUN: for t in arm-linux-gnueabihf aarch64-linux-gnu riscv64-linux-gnu; do \
// RUN:   %not %check --engine cbmc --property division-by-zero %s -- --target=$t -DBAD=200 | %FileCheck %s || exit 1; \
// RUN:   %check --engine cbmc --property division-by-zero %s -- --target=$t -DBAD=-56 || exit 1; done
#include <stdio.h>
int main(void) {
  char c = getchar();
  // CHECK: confirmed by running it under qemu-user
  // CHECK: qemu.c:[[@LINE-2]]: note: input of getchar()
  // CHECK: qemu.c:[[@LINE+1]]:{{.*}}error
  return 1 / (c != BAD);
}
