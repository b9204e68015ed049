// case: The set of strcspn() is a single character.
// property: valid-deref
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char d = ',', s[] = ",a";
  return strcspn(s, &d);
  return 0;
}
