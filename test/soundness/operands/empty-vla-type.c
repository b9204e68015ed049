// case: A variable-length array type has no elements.
// property: valid-operands
// provers: shapes
// RUN: %faulty %s
int main(void) {
  int n = 0;
  return sizeof(char[BUG(n, n * 0 + 1)]) > 1;
}
