// case: The operand of a covered step is evaluated before it, so an error in a call is still reached.
// verdict: false
// condition: operand-before-covered-step.txt
extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);

int check(int v) {
  if (v == 2)
    reach_error();
  return v;
}
int main(void) {
  int x = __VERIFIER_nondet_int();
  int y;
  y = check(x) + 1;
  return y;
}
