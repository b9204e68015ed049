// A call by pointer compares the pointer with functions: "[f == (&inc)]", "pointer call(inc) y = f(y);".
// RUN: env CC=%clang REDUCE_WARNING="an indirect call" TRANSVER=%transver %S/../Inputs/cuts-covered %s %t
extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);
static int inc(int n) { return n + 1; }
int main(void) {
  int x = __VERIFIER_nondet_int();
  int y = __VERIFIER_nondet_int();
  int (*f)(int) = inc;
  y = f(y);
  if (x > 100)
    return 1;
  if (x == 7)
    reach_error();
  return 0;
}
