// Stated preconditions, assertions, unsized outputs, suppressions and returned memory cause no report.
// RUN: %open %fuzz %s 2>&1 | %FileCheck %s --implicit-check-not=error: --implicit-check-not=warning:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <assert.h>
#include <stdlib.h>
#include <string.h>

// transver: requires parts > 0
int share(int whole, int parts) { return whole / parts; }
unsigned wrap(unsigned value, unsigned modulus) { return assert(modulus), value % modulus; }
void copy_name(char *out, const char *name) { strcpy(out, name); }
char *duplicate(const char *text) { return strdup(text); }
int mix(int a, int b) { return a * 31 + b; } // transver: ignore no-overflow
void give_up(int status) { exit(status); }
