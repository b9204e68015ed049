// case: A variable-length array has no elements.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
int n = BUG(0, 1);
int main(void) {
  char a[n];
  return sizeof a > 1;
}
