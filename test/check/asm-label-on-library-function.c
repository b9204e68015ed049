// Known wrong proof: linking the model of putchar drops the assembler label, so the call of set64 is not seen.
// XFAIL: *
// REQUIRES: cbmc
// RUN: %not %check --engine cbmc --property assert %s
#include <assert.h>
int g;
int set64(int c) { g = 1; return c; }
int putchar(int) __asm__("set64");
int main(void) { putchar(0); assert(g == 0); return 0; }
