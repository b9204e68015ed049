// case: A recursion misses its base case.
// property: stack-overflow
// provers: cbmc
// RUN: %faulty %s
static unsigned half(unsigned n) { return n ? 1 + half(n - 2) : 0; }
int main(void) { return half(BUG(5, 4)); }
