// case: strtol() moves a cursor that the loop cannot name.
// property: termination
// verdict: true
// explore: EXPLORE_DEPTH=40
#include <stdlib.h>
static void all(char **p, int k) { while (*p[k]) strtol(p[k], p + k, 10); }
int main(void) { char *p[] = {0, "1 1 1"}; all(p, 1); return 0; }
