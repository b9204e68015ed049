// case: A store triggers one transition before it, and the reverse transition after it.
// verdict: true
// automaton: before-and-behind.ia
int stored, other;
int main(void) {
  stored = 1;
  other = 1;
  return stored - other;
}
