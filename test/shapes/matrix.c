// A matrix in one block is indexed by a product, and a sum grows by a bounded amount in each iteration.
// RUN: %judge %s
// proved: memory-safety memory-cleanup no-overflow termination
// flaw 1: valid-deref
// flaw 2: valid-deref
// flaw 3: no-overflow
// input: 2 3
#include <stdio.h>
#include <stdlib.h>
int main(void) {
  int rows, columns;
  if (scanf("%d %d", &rows, &columns) != 2 || rows < 1 || rows > 1000 || columns < 1 || columns > 1000)
    return 0;
  int *m = calloc(rows * columns, sizeof *m);
  for (int r = 0; r < rows + (FLAW == 1); r++) {
    int sum = 0;
    for (int c = 0; c < columns; c++) {
      m[FLAW == 2 ? c * columns + r : r * columns + c] = FLAW == 3 ? 1000000000 : rand() % 100;
      sum += m[r * columns + c];
    }
    printf("%d\n", sum);
  }
  free(m);
}
