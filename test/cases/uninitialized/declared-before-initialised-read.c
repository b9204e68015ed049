// case: In the second iteration, the variable is uninitialized again.
// property: uninitialized
// verdict: false
int main(void) {
  int sum = 0;
  for (int k = 0; k < 2; k++) {
    int i, last, low = 0;
    for (i = 0; i < 2 - 2 * k; i++)
      last = i;
    sum += last + low;
  }
  return sum == 7;
}
