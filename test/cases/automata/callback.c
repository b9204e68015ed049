// case: A function calls lock through its argument; the caller releases the lock.
// verdict: true
// automaton: lock.spc
void lock(void) {}
void unlock(void) {}
static void twice(void (*f)(void), void (*g)(void)) {
  f();
  g();
  (*f)();
}
int main(void) {
  twice(lock, unlock);
  unlock();
  return 0;
}
