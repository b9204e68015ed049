// case: A const parameter that is passed on unchanged makes the recursion infinite.
// property: termination
// verdict: false
// model: LP64
static int f(const int *const p, const int n) { return n == *p ? f(p, n) : 0; }
int main(void) {
  int x = 3;
  return f(&x, 3);
}
