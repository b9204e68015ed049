// case: A null locale is passed to a model that ignores the locale.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#define _GNU_SOURCE
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  static locale_t c;
  printf("%f", strtod_l("1", 0, c));
  return 0;
}
