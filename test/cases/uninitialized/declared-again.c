// case: In the second iteration, the declaration makes the variable uninitialized.
// property: uninitialized
// verdict: false
int main(void) {
  int sum = 0;
  for (int i = 0; i < 2; i++) {
    int x;
    if (i == 0)
      x = 1;
    sum += x;
  }
  return sum;
}
