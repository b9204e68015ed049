// With longjmp, only unreachable code is removed.
// RUN: %reduce --slice %s -o %t.i 2>&1 | grep 'only unreachable code is removed: the program has a call of'
// RUN: %not grep never_called %t.i && %clang -w %t.i -o %t && %not --crash %t
#include <setjmp.h>
void reach_error(void) { __builtin_trap(); }
void never_called(void) {}
int main(void) {
  jmp_buf back;
  if (setjmp(back))
    reach_error();
  longjmp(back, 1);
}
