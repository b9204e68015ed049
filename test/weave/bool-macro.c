// Types are printed with _Bool, because `bool` of <stdbool.h> is a macro and the output has no macros.
// RUN: %transform --property no-overflow --profile native %s -o %t.c -- -w && %clang -w %t.c -o %t && %t
// RUN: %reduce --part 1/2 %s -o %t.part.c -- -w && %clang -w -fsyntax-only %t.part.c
#include <stdbool.h>
extern bool __VERIFIER_nondet_bool(void);
static bool flip(bool b) { return !b; }
int main(void) {
  int n = __VERIFIER_nondet_bool() ? 4 : 0;
  n == 1; // a warning makes Clang look at the macros
  if (flip(n))
    return n + flip(true);
  return flip(false);
}
