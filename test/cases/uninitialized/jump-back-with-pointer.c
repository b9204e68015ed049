// case: A backward jump re-executes a declaration; a write through a pointer then initializes the variable.
// property: uninitialized
// verdict: true
int main(void) {
  int *p = 0;
again:;
  int x;
  if (!p) {
    p = &x;
    goto again;
  }
  *p = 1;
  return x == 0;
}
