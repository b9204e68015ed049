// A variable that only one branch assigns is not inferred to be initialized.
// test/seed-faults breaks the analysis to show that the audit notices.
// RUN: %transver-cc --property audit -w %s -o %t && %t
int copy;
int main(int argc, char **argv) {
  int n;
  if (argc > 1)
    n = 1;
  copy = n;
}
