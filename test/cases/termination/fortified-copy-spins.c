// case: The _FORTIFY_SOURCE variant of memcpy() is treated as memcpy().
// property: termination
// verdict: false
// model: LP64
extern void *__memcpy_chk(void *, const void *, unsigned long, unsigned long);
int main(void) {
  int a[2] = {1, 2}, b[2];
  while (a[0]) {
    __memcpy_chk(b, a, sizeof a, sizeof b);
    a[0] = b[1];
    a[1] = b[0];
  }
  return 0;
}
