// case: A label is an edge before its statement, and neither hides the other.
// automaton: label-own-edge.spc
// verdict: false
void seen(int n) {}
void done(void) {}
extern void srand(unsigned);
int main(void) {
  int x = 1;
a:
  srand(1);
b:
  seen(12);
c:
  if (x)
    seen(13);
  done();
  return 0;
}
