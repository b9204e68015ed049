// The optimizer compares the counter for equality with a bound that looks negative. That is still progress.
// REQUIRES: sandbox
// RUN: %monitored -g -O2 %s -o %t && %transver hangs --timelimit 1s %t %s | %FileCheck %s
// CHECK: 0 infinite, 0 no progress seen, 1 slow
unsigned rounds = -1, length = 40;
char text[40];
int main(void) {
  unsigned hash = 0;
  for (unsigned n = 0; n < rounds; n++)
    for (unsigned i = 0; i < length; i++)
      hash = (hash ^ text[i] ^ n) * 16777619;
  return hash;
}
