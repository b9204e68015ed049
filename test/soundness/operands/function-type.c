// case: A function is called through an incompatible type.
// property: valid-operands
// provers: shapes,none
// REQUIRES: since-llvm-19
// RUN: %faulty %s
int ignore(BUG(int, void) * p) { return 0; }
int main(void) {
  int (*f)(void *) = (int (*)(void *))ignore;
  return f(0);
}
