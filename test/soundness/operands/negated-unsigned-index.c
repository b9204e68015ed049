// case: An unsigned index is negated.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
int main(void) {
  char s[] = "ab", *end = s + 2;
  BUG(unsigned long, long) n = 1;
  return end[-n] != 'b';
}
