// case: the string that asprintf returns is a block, even without a model
// property: memory-cleanup
// verdict: false
#define _GNU_SOURCE
#include <stdio.h>
int main(void) {
  char *text = 0;
  return asprintf(&text, "%d", 4) < 0;
}
