// case: A callee writes past the end of its caller's array.
// property: valid-deref
// verdict: false
static void fill(int *p, int n) {
  for (int i = 0; i < n; i++)
    p[i] = 0;
}
int main(void) {
  int a[4];
  fill(a, 5);
  return 0;
}
