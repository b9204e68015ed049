// Faults in one function are one bug only if one execution has both.
// RUN: %not %fuzz %s | %FileCheck %s --implicit-check-not=error:
#include <stddef.h>

int token_value(const char *data, size_t size) {
  if (size >= 1 && data[0] == '%')
    return data[1]; // CHECK: two-causes.c:[[@LINE]]: error:
  if (size < 1 || data[0] != '#')
    return 0;
  int high = data[1]; // CHECK: two-causes.c:{{10|11}}: error:
  return high + data[2];
}
