// case: optind skips the operands before an option.
// property: assert
// provers: cbmc
// RUN: %faulty %s
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
int main(void) {
  char *v[] = {"p", "file", "-a", 0};
  if (getopt(3, v, "a") == 'a')
    assert(optind == 2);
  return 0;
}
