// case: A conditional access does not stop a pointer.
// property: termination
// provers: ranking
// RUN: %faulty %s
int main(void) {
  char a[101];
  for (char *p = a; BUG(p != a + 101, p < a + 100); p += 2)
    if (p < a + 101)
      *p = 0;
}
