// The fuzzer gets through a long dialogue, in which one malformed answer ends the program.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --max-runs 3000 --property division-by-zero %s | grep -x 'violated(division-by-zero)'
#include <stdio.h>
int main(void) {
  int row, column;
  for (int round = 0; round < 100; round++)
    if (scanf("%d;%d", &row, &column) != 2 || scanf(" to %d", &row) != 1)
      return 0;
  return 1 / (column & 1);
}
