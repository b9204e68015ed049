// The audit asserts the checks that would be discharged, and only those.
// RUN: %transver-cc --property audit -w %s -o %t && %t
// A result that the analysis wrongly trusts is reported.
// RUN: echo 'int *find(void) { return 0; }' > %t.other.c
// RUN: %transver-cc --property audit -w -DWRONG %s %t.other.c -o %t
// RUN: ! %t 2> %t.log && grep 'was inferred to be safe' %t.log
__attribute__((returns_nonnull)) int *find(void);
int main(int argc, char **argv) {
  unsigned wraps = 0u - argc;
#ifdef WRONG
  return *find();
#endif
}
