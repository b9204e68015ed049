// case: Empty loops also run forever.
// property: termination
// verdict: false
extern int __VERIFIER_nondet_int(void);
int main(void) {
  int n = __VERIFIER_nondet_int();
  if (n == 3) {
  again:
    goto again;
  }
  do {
  } while (n == 4);
  while (n == 5) {
  }
  for (; n == 6;)
    ;
  return 0;
}
