// An assembler label redirects a library function, so the function's model does not apply.
// REQUIRES: cbmc, sandbox
// RUN: for engine in none shapes invariants; do %check --engine $engine --property assert %s; test $? = 2 || exit 1; done
// RUN: for engine in cbmc explore; do %check --engine $engine --property assert %s; test $? = 1 || exit 1; done
#include <assert.h>
int g;
int set64(int c) { g = 1; return c; }
int putchar(int) __asm__("set64");
int main(void) { putchar(0); assert(g == 0); return 0; }
