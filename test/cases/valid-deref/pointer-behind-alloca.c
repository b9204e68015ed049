// case: A callee writes past the end of an alloca() block.
// property: valid-deref
// verdict: false
static void fill(int *p, int n) {
  for (int i = 0; i < n; i++)
    p[i] = 0;
}
int main(void) {
  fill(__builtin_alloca(8), 3);
  return 0;
}
