// case: A variable in a loop body is uninitialized again in each iteration.
// property: termination
// verdict: false
// model: LP64
int main(void) {
  int n = 3;
  for (int k = 0; k < 2; k++) {
    int i, last, low = 0;
    for (i = 0; i < n; i++) {
      if (i > 1 && last == 1)
        i = 0;
      last = i;
    }
    n = last + low;
  }
  return 0;
}
