// case: A continue in the header of an inner loop skips the increment.
// property: termination
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  int i = 0;
while (i < 3) { for (({ if (i == 1) continue; }); 0;) { } i++; }
  return 0;
}
