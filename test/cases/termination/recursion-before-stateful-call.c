// case: The recursion in the argument never reaches the stateful call.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <stdlib.h>
static int f(int n) { if (n) srand(f(n)); return 0; }
int main(void) { return f(1); }
