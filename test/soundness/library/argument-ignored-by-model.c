// case: A null pointer is passed for a parameter that the model does not use.
// property: null-dereference
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  FILE *f = fopen("missing", "r");
  __fpurge(f);
  if (f)
    fclose(f);
  return 0;
}
