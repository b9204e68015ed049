// A counter that wraps around is not a ranking function.
// test/seed-faults breaks the analysis to show that the audit notices.
// RUN: %transver-cc --property audit -w %s -o %t && %t
int main(void) {
  for (unsigned char i = 250; i != 5; i += 1)
    ;
}
