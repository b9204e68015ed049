// case: A call is an assignment if its result is used anywhere, and not if the result is discarded.
// automaton: result-used.spc
// verdict: false
void seen(int n) {}
void done(void) {}
int f(int a) { return a + 1; }
int returns(void) { return f(1); }
int main(void) {
  int (*pointer)(int) = f;
  enum { Two = 2 } two = Two;
  int i = 0, x = f(two);
  seen(1);
  x = f(3);
  seen(2);
  if (f(-1) || !f(4))
    return 0;
  seen(4);
  x += f(f(i++));
  seen(6);
  x = (char)f(returns());
  seen(8);
  x = i ? pointer(5) : f(6);
  seen(9);
  switch (f(7)) {
  case 8:
    seen(10);
  }
  f(8);
  (void)f(9);
  i ? f(10) : f(11);
  seen(10);
  done();
  return 0;
}
