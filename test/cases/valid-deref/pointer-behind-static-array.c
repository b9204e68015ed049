// case: A callee writes past the end of a static array, starting from its middle.
// property: valid-deref
// verdict: false
static void fill(int *p, int n) {
  for (int i = 0; i < n; i++)
    p[i] = 0;
}
static int a[4];
int main(void) {
  fill(&a[2], 3);
  return 0;
}
