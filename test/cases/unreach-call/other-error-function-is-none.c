// case: Naming one error function excludes the others.
// property: unreach-call
// verdict: true
// flags: --function reach_error
extern int __VERIFIER_nondet_int(void);
extern void __VERIFIER_error(void);
int main(void) {
  if (__VERIFIER_nondet_int())
    __VERIFIER_error();
  return 0;
}
