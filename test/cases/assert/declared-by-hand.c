// case: A preprocessed program declares the assertion failure function, but does not call it.
// property: assert
// verdict: true
extern void __assert_fail(const char *, const char *, unsigned, const char *) __attribute__((noreturn));
extern int __VERIFIER_nondet_int(void);
int main(void) {
  int x = __VERIFIER_nondet_int();
  (x * 0 == 0) ? (void)0 : __assert_fail("x", "f.c", 1, "main");
  return 0;
}
