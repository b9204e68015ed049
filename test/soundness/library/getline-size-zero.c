// case: getline() does not reuse a buffer whose size is given as 0.
// property: valid-memtrack
// input: a
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
int main(void) {
  char *line = 0;
  size_t size = 0;
  while (getline(&line, &size, stdin) > 0)
    BUG(size = 0, puts(line));
  free(line);
}
