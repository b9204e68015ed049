// For unreach-call, the program's own reach_error is an ordinary function whose call is the violation; the harness or
// verifier supplies a separate reach_error.
// RUN: %transform --property unreach-call %s -o %t.c
// RUN: %FileCheck %s < %t.c
// RUN: %clang -Wall -Wextra -Werror -fsyntax-only %t.c
// RUN: %clang %t.c %S/Inputs/reach-error.c -o %t && %not %t 2> %t.err && %FileCheck %s --check-prefix RAN < %t.err
// RAN: reach_error

// If it is only declared, the declaration and its call are unchanged.
// RUN: printf 'extern void reach_error(void);\nint main(void) { reach_error(); }\n' > %t.declared.c
// RUN: %transform --property unreach-call %t.declared.c -o %t.same.c
// RUN: %FileCheck %s --check-prefix SAME < %t.same.c
// SAME: {{^}}int main(void) { reach_error(); }{{$}}

// A function that takes arguments cannot be the error function, and is treated as an ordinary one.
// RUN: %transform --property unreach-call %s -o %t.args.c -- -DPARAMETERS='const char *why' -DARGUMENTS='"why"'
// RUN: %FileCheck %s --check-prefix ARGS < %t.args.c
// ARGS: {{^}}extern void reach_error(void);
// ARGS: __transver_own_reach_error("why")
// RUN: %clang -fsyntax-only %t.args.c

// The instrumented program prints where the error was reached.
// RUN: %clang %plugin %arg unreach-call %arg emit=object %s -o %t.native
// RUN: %not --crash %t.native 2>&1 | %FileCheck %s --check-prefix NATIVE
// NATIVE: unreach-call.c:{{[0-9]+}}:{{[0-9]+}}: unreach-call: reach_error()

#ifndef PARAMETERS
#define PARAMETERS void
#define ARGUMENTS
#endif
int printf(const char *, ...);
void exit(int) __attribute__((noreturn));
// CHECK: {{^}}extern void reach_error(void);
// CHECK: {{^}}static void __transver_own_reach_error(void) {
static void reach_error(PARAMETERS) {
  printf("reached %d\n", 7);
  exit(1);
}
int main(int argc, char **argv) {
  int x = argc;
  (void)argv;
  x = x + 1;
  if (x > 0)
    // CHECK: {{^}}    reach_error();
    // CHECK: {{^}}    __transver_own_reach_error(); }
    reach_error(ARGUMENTS);
  return x;
}
