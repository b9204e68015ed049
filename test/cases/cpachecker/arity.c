// case: Beside other arguments `$?` is one argument.
// automaton: arity.spc
// verdict: false
void seen(int n) {}
void done(void) {}
int f(int a, ...) { return a; }
int main(void) {
  f(1);
  f(1, 2, 3);
  int x = f(1) + f(1, 2, 3);
  seen(0);
  f(1, 2);
  x = f(1, 2);
  seen(2);
  done();
  return 0;
}
