// case: The operations within a statement are no edges of their own.
// automaton: next-edge.spc
// verdict: false
extern int abs(int);
void first(void) {}
int main(void) {
  int x = 1;
  first();
  x = abs(x + 1);
  return 0;
}
