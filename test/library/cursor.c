// A cursor points into a block that ends at its limit, and a callback reads what it is given.
// RUN: %not %fuzz %s | %FileCheck %s
#include <stddef.h>

// CHECK: cursor.c:[[#@LINE+2]]: error: heap-buffer-overflow
int next_pair(const char **at, const char *end) {
  return *at == end ? -1 : (*at += 2)[-1];
}

// CHECK: cursor.c:[[#@LINE+2]]: error: heap-buffer-overflow
void emit(const char *data, size_t size, void (*sink)(const char *, size_t)) {
  sink(data, size + 1);
}
