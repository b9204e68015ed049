// A project's own fuzz target is used instead of a generated harness.
// RUN: rm -rf %t.bugs && %not %fuzz %s | %FileCheck %s
// The reproducer fails when it is built as its comment says.
// RUN: cd %t.bugs && sed -n "s|^// Run: ||p" *.c > run && %not bash run 2>&1 | grep "heap-buffer-overflow"
// CHECK: error: heap-buffer-overflow
// CHECK: LLVMFuzzerTestOneInput("GIF8", 4)
#include <stdint.h>
#include <string.h>

volatile int version;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  if (size >= 4 && !memcmp(data, "GIF8", 4))
    version = data[4];
  return 0;
}
