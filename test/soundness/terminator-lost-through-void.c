// case: A terminator is overwritten through the result of a function.
// property: valid-deref
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
static void *raw(void *p) { return p; }
int main(void) {
  char *s = calloc(4, 1); if (!s) return 0;
int *w = raw(s); *w = 0x41414141;
printf("%zu\n", strlen(s)); free(s);
  return 0;
}
