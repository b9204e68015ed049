// case: Beside a pattern with the result, that of a call alone is a statement: it does not see a call whose result is used.
// automaton: result-dropped.spc
// verdict: false
void seen(int n) {}
void done(void) {}
extern int abs(int);
int f(int a) { return a; }
int main(void) {
  int x = f(1);
  x = abs(x);
  if (f(2) && abs(3))
    seen(0);
  f(f(4));
  seen(1);
  (void)abs(5);
  x ? f(6) : f(7);
  seen(3);
  x && f(8);
  f(9), f(10);
  seen(5);
  for (f(11); f(x); f(12))
    x = 0;
  seen(7);
  done();
  return 0;
}
