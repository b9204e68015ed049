// The label of a declaration omits a leading `__extension__`, which glibc's headers use.
// RUN: env CC=%clang TRANSVER=%transver %S/../Inputs/cuts-covered %s %t
extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);
__extension__ typedef long long wide;
int main(void) {
  int x = __VERIFIER_nondet_int();
  int y = __VERIFIER_nondet_int();
  if (x > 100)
    return 1;
  if (x == 7)
    reach_error();
  return 0;
}
