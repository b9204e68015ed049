// case: A pointer steps over the end that it is compared with.
// property: termination
// provers: ranking,shapes,none
// RUN: %faulty %s
int main(void) {
  int a[8];
  for (int *p = a; BUG(p != a + 5, p < a + 5); p += 3)
    ;
}
