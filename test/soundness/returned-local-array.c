// case: A local array is written after its function has returned.
// property: valid-deref
// provers: invariants,shapes
// RUN: %faulty %s
static int *zeros(void) {
  BUG(, static) int a[9];
  for (int i = 0; i < 9; i++)
    a[i] = 0;
  return a;
}
int main(void) {
  int *p = zeros();
  p[2] = 1;
}
