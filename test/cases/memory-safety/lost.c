// case: a block is leaked
// property: memory-safety
// verdict: false
#include <stdlib.h>
static int *p;
int main(void) {
  p = malloc(4);
  p = malloc(4);
  return 0;
}
