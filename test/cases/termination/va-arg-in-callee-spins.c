// case: The va_list of a callee is no part of the state.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <stdarg.h>
static int sum(int n, ...) { va_list ap; int s = 0; va_start(ap, n); while (n--) s += va_arg(ap, int); va_end(ap); return s; }
int main(void) { for (int x = 1; x;) x = sum(2, x, 0); return 0; }
