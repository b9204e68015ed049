// case: strtol() moves the cursor through its second argument.
// property: termination
// verdict: true
// explore: EXPLORE_DEPTH=40
#include <stdlib.h>
int main(void) { char *p = "1 1 1"; while (*p) strtol(p, &p, 10); return 0; }
