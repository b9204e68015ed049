// case: An index that is a call is outside a row of variable length.
// property: array-bounds
// verdict: false
static int calls;
static int next(void) { return calls++; }
int main(void) {
  int n = 2, a[n][n + 1];
  a[next()][n] = 1;
  return a[next() - 1][n + 1 - calls + 2];
}
