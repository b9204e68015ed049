// case: A call is matched by its spelling, before the body runs.
// automaton: text-at-call.spc
// verdict: false
void seen(int n) {}
void done(void) {}
int f(int n) {
  seen(n);
  return n;
}
int main(void) {
  int x, a[1] = {2};
  f(1);
  x=f(a[0]);
  seen(2);
  done();
  return 0;
}
