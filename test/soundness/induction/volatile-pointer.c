// case: A store goes through a volatile pointer.
// property: division-by-zero
// provers: invariants
// RUN: %faulty %s
struct dev {
  int *volatile reg;
};
int main(void) {
  int x = 1;
  struct dev d = BUG({&x}, {(int[1]){0}});
  for (int w = 0; w < 100; w++) {
  }
  *d.reg = 0;
  return 10 / x;
}
