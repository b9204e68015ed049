// case: A callee writes past the end of a variable-length array.
// property: valid-deref
// verdict: false
static void fill(int *p, int n) {
  for (int i = 0; i < n; i++)
    p[i] = 0;
}
static void with(int n) {
  int a[n];
  fill(a, 3);
}
int main(void) {
  with(3);
  with(2);
  return 0;
}
