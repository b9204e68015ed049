// AddressSanitizer does not check what strtoul() reads; the harness does.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 20000 %s | %FileCheck %s
// CHECK: error: heap-buffer-overflow
// CHECK: parse_port("{{.}}", 1)
#include <stdlib.h>

unsigned long parse_port(const char *digits, size_t length) { return length ? strtoul(digits, NULL, 10) : 0; }
