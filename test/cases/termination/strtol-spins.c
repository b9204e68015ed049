// case: strtol() consumes nothing of a word.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <errno.h>
#include <stdlib.h>
int main(void) { char *p = "1 x", *end; while (*p) { errno = 0; strtol(p, &end, 10); if (errno) return 1; p = end; } return 0; }
