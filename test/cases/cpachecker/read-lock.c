// case: Assumptions see the variables after DO, as in CPAchecker: two nested locks, two releases.
// automaton: read-lock.spc
// verdict: true
static void read_lock(int *l) { (void)l; }
static void read_unlock(int *l) { (void)l; }
static void check_final_state(void) {}
int main(void) {
  int l;
  read_lock(&l);
  read_lock(&l);
  read_unlock(&l);
  read_unlock(&l);
  check_final_state();
  return 0;
}
