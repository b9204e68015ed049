// A freed address may be allocated again, although not for CBMC or AddressSanitizer.
// RUN: %check --engine cbmc --property assert %s -- -DOLD=was; test $? = 2
// RUN: %check --engine cbmc --property assert %s -- '-DOLD=(size_t)first'; test $? = 2
// RUN: %check --engine cbmc --property assert %s -- -DOLD=0
#include <assert.h>
#include <stdlib.h>
int main(void) {
  char *first = malloc(24);
  size_t was = (size_t)first;
  free(first);
  assert((size_t)malloc(24) != OLD);
}
