// case: CHECK(location, …) knows the function and the label.
// automaton: location.spc
// verdict: false
void seen(int n) {}
void done(void) {}
int f(int a) { return a; }
int inner(void) { return f(1); }
int main(void) {
  inner();
  seen(1);
  if (f(2))
    seen(11);
here:
  seen(111);
  done();
  return 0;
}
