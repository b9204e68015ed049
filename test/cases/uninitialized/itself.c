// case: A variable is its own initializer.
// property: uninitialized
// verdict: false
int main(void) {
  int x = x;
  return x;
}
