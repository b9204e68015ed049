// case: A null pointer is incremented.
// property: valid-operands
// provers: shapes,none
// RUN: %faulty %s
char a[4];
int main(void) {
  char *p = BUG(0, a);
  p++;
}
