// case: getline() drops a buffer whose size is reset.
// property: valid-memtrack
// input: abc
// provers: none,shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
int main(void) {
  char *keep = NULL;
  for (int i = 0; i < 9; i++) {
    char *line = keep;
    size_t n = 0;
    getline(&line, &n, stdin);
    BUG(keep = line, free(line));
  }
  free(keep);
}
