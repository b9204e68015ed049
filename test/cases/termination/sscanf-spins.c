// case: sscanf() matches nothing.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <stdio.h>
int main(void) { const char *p = "1 x"; int v, n; while (*p) { n = 0; sscanf(p, "%d%n", &v, &n); p += n; } return 0; }
