// A call tree with 4^12 leaves is proved by reusing results, but only for the same arguments and globals.
// RUN: ask() { %check --engine shapes --property unreach-call %s -- "-DTHEN=$1" > %t; }
// RUN: ask 'if (f12(1) != 1 || f12(n) != n || last != n || other != 7) reach_error()'
// RUN: for bug in 'held = 1; f12(0)' 'f12(9)' 'f12(n + 5)' 'last = 3; f12(0); if (last != 3) reach_error()' \
// RUN:     'if (f12(n) == 2 && last == 2 && other == 7) reach_error()' 'descend(n)'; do \
// RUN:   ask "$bug"; grep 'reach_error() may be called' %t || exit 1; \
// RUN: done
int __VERIFIER_nondet_int(void);
void reach_error(void);
int held, last, other = 7;
static int f0(int x) {
  if (held || x == 9)
    reach_error();
  return last = x;
}
#define LEVEL(f, g) static int f(int x) { g(x); g(x); g(x); return g(x); }
LEVEL(f1, f0) LEVEL(f2, f1) LEVEL(f3, f2) LEVEL(f4, f3) LEVEL(f5, f4) LEVEL(f6, f5)
LEVEL(f7, f6) LEVEL(f8, f7) LEVEL(f9, f8) LEVEL(f10, f9) LEVEL(f11, f10) LEVEL(f12, f11)

// The result of between() depends on the unfinished summary of descend().
static void descend(int n);
static void between(void) { f12(1); descend(__VERIFIER_nondet_int()); }
static void descend(int n) {
  if (!n)
    return;
  between();
  if (other++ == 12)
    reach_error();
}

int main(void) {
  int n = __VERIFIER_nondet_int();
  if (n < 0 || n > 4)
    return 0;
  f12(0);
  THEN;
}
