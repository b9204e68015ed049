// case: A callee resets the counter of a loop.
// property: termination
// provers: shapes,none
// RUN: %faulty %s
static int at, other;
static void wrap(void) {
  if (at > 3)
    BUG(at, other) = 0;
}
int main(void) {
  for (at = 0; at < 9; at++)
    wrap();
}
