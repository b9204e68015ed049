// case: strftime() leaves a buffer that is too small without a terminator.
// property: valid-deref
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
int main(void) {
  char b[4] = {'x', 'x', 'x', 'x'};
  struct tm t = {0};
  strftime(b, 4, "%Y-%m", &t);
  return strlen(b) > 9;
  return 0;
}
