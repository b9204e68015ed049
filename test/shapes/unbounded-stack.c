// Only the stack of a verification task holds an alloca of any size.
// RUN: %check --engine shapes --property memory-safety %s -- -DINPUT=__VERIFIER_nondet_int -DLAST=n-1
// RUN: %check --engine shapes --property memory-safety %s -- -DINPUT=__VERIFIER_nondet_int -DLAST=n; test $? = 2
// RUN: %check --engine shapes --property memory-safety %s -- -DINPUT=rand -DLAST=n-1; test $? = 2
int INPUT(void);
int main(void) {
  int n = INPUT();
  if (n < 1)
    return 0;
  char *bytes = __builtin_alloca(n);
  bytes[LAST] = 0;
}
