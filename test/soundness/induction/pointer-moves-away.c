// case: A comparison does not stop a pointer that moves away.
// property: termination
// provers: ranking
// RUN: %faulty %s
int main(void) {
  char a[100];
  for (char *p = a + 99; BUG(p >= a, p < a + 100); p++) {
  }
}
