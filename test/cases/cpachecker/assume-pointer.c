// case: An assumption may be a pointer.
// automaton: assume-pointer.spc
// verdict: false
int g;
int *take(int *v) { return v; }
int main(void) {
  int *r;
  r = take(&g);
  return r == 0;
}
