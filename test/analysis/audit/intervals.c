// The interval of a variable follows its decrement.
// test/seed-faults breaks the analysis to show that the audit notices.
// RUN: %transver-cc --property audit -w %s -o %t && %t
int main(void) {
  int n = 1;
  n--;
  return n * 2;
}
