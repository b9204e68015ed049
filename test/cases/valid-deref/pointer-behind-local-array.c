// case: A callee writes behind an array of its caller.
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
