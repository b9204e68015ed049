// An empty loop is reported at its own line, not at the end of its function.
// RUN: %transver-cc --property termination %s -o %t && %not --crash %t 2>&1 | %FileCheck %s
// RUN: %transver-cc --property termination -DJUMPS %s -o %t && %not --crash %t 2>&1 | %FileCheck --check-prefix=JUMPS %s
int main(void) {
#ifdef JUMPS
again:
  // JUMPS: empty-loop.c:[[@LINE+1]]:3: termination
  goto again;
#endif
  // CHECK: empty-loop.c:[[@LINE+1]]:3: termination
  for (;;) {
  }
  return 0;
}
