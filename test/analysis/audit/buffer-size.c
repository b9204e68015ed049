// The inferred size of an argument is not too large.
// test/seed-faults breaks the analysis to show that the audit notices.
// RUN: %transver-cc --property audit -w -fsanitize=address %s -o %t && %t
void use(char *p) {}
int main(void) {
  char a[8] = "";
  use(a);
}
