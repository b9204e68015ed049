// Variants and invariants in comments are checked, never trusted.
// RUN: %expect %s
// RUN: %not %loops %s | %FileCheck %s
int work(void);

void swaps(unsigned short a, unsigned short b) {
  while (a && b) { unsigned short t = a; a = b; b = t - 1; } // unknown
}

void variant(unsigned short a, unsigned short b) {
  //@ loop variant a + b;
  while (a && b) { unsigned short t = a; a = b; b = t - 1; } // proved: a + b
}

void invariant(int n) {
  int a = 1, b = 2;
  /*@ loop invariant 1 <= a <= 2 && a + b == 3;
    @ loop variant n; */
  while (n > 0) { int t = a; a = b; b = t; n -= 4 - a - b; } // proved
}

void wrong(int n, int step) {
  // CHECK-DAG: :[[@LINE+2]]:22: warning: this invariant may not hold when the loop is entered
  // CHECK-DAG: :[[@LINE+2]]:20: warning: this variant may not decrease
  //@ loop invariant step > 0;
  //@ loop variant n;
  while (n > 0) n -= step; // unknown
}

void malformed(int n) {
  // CHECK-DAG: warning: this clause is ignored: the function does not read `m`
  // CHECK-DAG: warning: this clause is ignored: expected `)`
  //@ loop variant m; loop invariant (n;
  while (n > 0) n--; // proved
}

void serve(void) {
  // transver: ignore termination, the event loop
  for (;;) work(); // intended
}
