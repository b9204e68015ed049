// A buffer has exactly the size that its length parameter says.
// RUN: rm -rf %t.bugs && %not %fuzz %s | %FileCheck %s
// RUN: %open %fuzz --max-runs 5000 %s -- -DFIXED
// The reproducer fails when it is built as its comment says.
// RUN: cd %t.bugs && sed -n "s|^// Run: ||p" *.c > run && %not bash run 2>&1 | grep "heap-buffer-overflow"
// CHECK: error: heap-buffer-overflow in a read of size 1 [valid-deref]
// CHECK: count_escapes("\\", 1)
#include <stddef.h>

size_t count_escapes(const char *text, size_t length) {
  size_t count = 0;
#ifdef FIXED
  length -= length > 0;
#endif
  for (size_t i = 0; i < length; i++)
    count += text[i] == '\\' && text[i + 1] == 'n';
  return count;
}
