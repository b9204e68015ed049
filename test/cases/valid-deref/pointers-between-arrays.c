// case: Arrays lie next to each other, and are used from both ends; one takes the place of another that is gone.
// property: valid-deref
// verdict: true
static void fill(int *p, int n) {
  for (int i = 0; i < n; i++)
    p[i] = 0;
}
static void back(int *end) { end[-1] = end[-4] = 0; }
static void small(void) {
  int a[2];
  fill(a, 2);
}
static void unnamed(void) {
  int *p = (int[40]){0};
  for (int i = 0; i < 40; i++)
    fill(p + i, 40 - i);
}
int main(void) {
  int a[4], b[4], x;
  fill(a, 4), fill(b, 4), fill(&x, 1);
  back(a + 4), back(b + 4);
  small();
  unnamed();
  return 0;
}
