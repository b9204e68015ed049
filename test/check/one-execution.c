// One execution proves that a program without inputs terminates.
//
// REQUIRES: sandbox, msan
// RUN: %check --property termination --engine explore %s -- -DEND=1 | %FileCheck %s
// CHECK: proved by explore
// RUN: %not %check --property termination --engine explore %s -- -DEND=0 | %FileCheck %s --check-prefix=ENDLESS
// ENDLESS: violated(termination)
int main(void) {
  for (unsigned start = 1; start < 300; start++)
    for (unsigned n = start; n != END;)
      n = n % 2 ? 3 * n + 1 : n / 2;
}
