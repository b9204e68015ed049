// case: An assumption refers to the values after the edge, also through a capture; `=` means comparison.
// automaton: capture-later.spc
// verdict: false
void seen(int n) {}
void done(void) {}
int next(int a) { return a + 1; }
int main(void) {
  int x = 1;
  x = next(x);
  seen(1);
  done();
  return 0;
}
