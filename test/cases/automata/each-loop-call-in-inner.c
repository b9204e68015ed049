// case: The inner loop makes one call per iteration, so an outer iteration makes two.
// verdict: false
// automaton: each-loop-states.ia
static int f(int x) { return x + 1; }
int main(void) {
  for (int i = 0; i < 2; i++)
    for (int j = 0; j < 2; j = f(j))
      ;
  return 0;
}
