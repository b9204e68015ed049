// case: One argument reads the variable while another takes its address.
// property: uninitialized
// verdict: false
static int set(int x, int *p) { *p = 1; return x; }
int main(void) {
  int x;
  return set(x, &x);
}
