// The inferred length of a string is not too small.
// test/seed-faults breaks the analysis to show that the audit notices.
// RUN: %transver-cc --property audit -w %s -o %t && %t
void use(const char *p) {}
int main(void) {
  char a[8] = "abc";
  use(a);
}
