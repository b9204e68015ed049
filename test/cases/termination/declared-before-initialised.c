// case: An uninitialized variable is declared between others.
// property: termination
// verdict: true
// model: LP64
int main(void) {
  int a[4] = {1, 2, 4, 3}, prev, i = 0;
  while (i < 4) {
    if (i > 0 && a[i] < prev)
      return i != 3;
    prev = a[i];
    i++;
  }
  return 0;
}
