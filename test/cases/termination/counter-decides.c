// case: A counter that ends the loop is part of the state.
// property: termination
// verdict: true
// model: LP64
int main(void) {
  int x = 0, n = 0;
  while (x < 2) {
    x = !x;
    n = n + 1;
    if (n == 9)
      break;
  }
  return n != 9;
}
