// case: One release for two locks is not enough, which is detected after the assumptions.
// automaton: read-lock.spc
// verdict: false
static void read_lock(int *l) { (void)l; }
static void read_unlock(int *l) { (void)l; }
static void check_final_state(void) {}
int main(void) {
  int l;
  read_lock(&l);
  read_lock(&l);
  read_unlock(&l);
  check_final_state();
  return 0;
}
