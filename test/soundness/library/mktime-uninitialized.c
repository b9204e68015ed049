// case: mktime() reads tm_isdst.
// property: uninitialized
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
int main(void) {
  struct tm t;
  t.tm_year = 100;
  t.tm_mon = t.tm_mday = 1;
  t.tm_hour = t.tm_min = t.tm_sec = 0;
  if (mktime(&t) == -1)
    puts("bad");
  return 0;
}
