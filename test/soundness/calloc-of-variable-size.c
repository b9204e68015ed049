// case: CBMC 6.6 loses the second store into zeroed memory of a variable size. Found by generate-faults.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
#include <stdlib.h>
int main(int argc, char **argv) {
  int *cells = calloc((argc & 7) + 3, sizeof *cells);
  if (!cells)
    return 0;
  cells[1] = -1;
  cells[argc & 1] = 1;
  assert(cells[BUG(1, 2)] <= 0);
  free(cells);
}
