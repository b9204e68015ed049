// case: A capture has its own type, not that of the parameter, and an assumption is not cut to an int.
// automaton: capture-type.spc
// verdict: false
void seen(int n) {}
void done(void) {}
extern void srand(unsigned);
void f(int a) {}
long long wide(void) { return 1LL << 40; }
int main(void) {
  long long w = wide();
  f(w), f(wide());
  srand(w), srand(wide());
  seen(4);
  done();
  return 0;
}
