// A counter stays out of the state if it is only logged, formatted, or used to compute other statistics.
// RUN: %clang %plugin %arg termination %arg remarks=all %arg output=%t.c -fsyntax-only %s 2>&1 | grep 'remark: .*this loop' | %FileCheck %s
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#define LOG(...) do { fprintf(stderr, __VA_ARGS__); } while (0)
static const unsigned char step[8] = {1, 2};
static unsigned max(unsigned a, unsigned b) { if (a > b) return a; return b; }
static void limit(unsigned n) { if (n < 9) return; exit(1); }
static void advance(unsigned *at, unsigned n) { if (n < 9) return; ++*at; }

void harmless(unsigned at, unsigned n, unsigned most) {
  while (at < 8) { if (++n % 1000 == 0) LOG("%u\n", n); at += step[at]; }                     // CHECK: is at;
  while (at < 8) { char b[16]; snprintf(b, sizeof b, "%u", n++); puts(b); at += step[at]; }   // CHECK-NEXT: is at;
  while (at < 8) { if (__builtin_expect(++n == 1, 0)) puts("first"); at += step[at]; }        // CHECK-NEXT: is at;
  while (at < 8) { most = max(most, ++n); at += step[at]; }                                   // CHECK-NEXT: is at;
}

void deciding(unsigned n, unsigned at) {
  for (;;) { do { if (++n == 9) return; } while (0); }                                        // CHECK-NEXT: is n;
}
void formatted(unsigned n) { for (;;) { char b[16]; snprintf(b, sizeof b, "%u", n++); if (b[1]) return; } } // CHECK-NEXT: is n;
void returned(unsigned n) { while (max(8, n++) == 8) {} }                                     // CHECK-NEXT: is n;
void ended(unsigned n) { for (;;) limit(n++); }                                               // CHECK-NEXT: is n;
void written(unsigned n, unsigned at) { while (!at) advance(&at, n++); }                      // CHECK-NEXT: is {{n, at|at, n}};
void through_errno(unsigned n) { while (!errno) exp(n++); }                                   // CHECK-NEXT: is n, errno;
