// The plugin alone reports loops as diagnostics, and compiles as usual.
// RUN: %clang %plugin %arg diagnose-loops=unknown -Werror -fno-caret-diagnostics %s -o %t 2>&1 | %FileCheck %s --implicit-check-not=transver:
// RUN: %t
// RUN: %clang %plugin %arg diagnose-loops=all -fsyntax-only -fno-caret-diagnostics %s 2>&1 | %FileCheck %s --check-prefixes=CHECK,ALL
int main(int n, char **words) {
  // ALL: :[[@LINE+1]]:3: remark: transver: this loop ends; ranking function: n - i
  for (int i = 0; i < n; i++) {}
  // CHECK: :[[@LINE+1]]:3: warning: transver: this loop has no simple ranking function
  for (unsigned char i = 0; i < n; i++) {}
  do {} while (0);
  while (n > 9) {} // transver: ignore termination
}
