// case: A string of the library is passed as an output buffer.
// property: valid-deref
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
int main(void) {
  struct tm t = {0};
strftime(strerror(2), 1, "", &t);
  return 0;
}
