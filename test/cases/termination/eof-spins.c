// case: The real getchar() returns EOF forever.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <stdio.h>
int main(void) { while (getchar() != 10); return 0; }
