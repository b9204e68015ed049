// case: Only errno changes.
// property: termination
// verdict: true
// explore: EXPLORE_DEPTH=40
#include <errno.h>
#include <stdlib.h>
int main(void) { for (errno = 0;; strtol("99999999999999999999999", 0, 10)) if (errno == ERANGE) return 0; }
