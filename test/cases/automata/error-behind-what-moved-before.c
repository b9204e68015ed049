// case: A transition before a store enters the state in which the error follows the store.
// verdict: false
// automaton: before-and-behind.ia
int ended;
int main(void) {
  ended = 1;
  return ended - 1;
}
