// case: The counter is a string that the library reads and writes.
// property: termination
// verdict: true
// explore: EXPLORE_DEPTH=40
#include <stdio.h>
#include <stdlib.h>
int main(void) { char s[4] = "0"; while (atoi(s) < 4) snprintf(s, sizeof s, "%d", atoi(s) + 1); return 0; }
