// A callback like read() supplies data.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 3000 %s | %FileCheck %s
// CHECK: error: index {{.*}} out of bounds
// CHECK: callback_feed("
#include <stddef.h>

int load(size_t (*read)(void *user, void *buffer, size_t size), void *user) {
  static const int sizes[200];
  unsigned char kind;
  return read(user, &kind, 1) ? sizes[kind] : -1;
}
