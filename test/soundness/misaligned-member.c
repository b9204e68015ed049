// case: A struct is accessed at an odd address.
// property: alignment
// provers: cbmc,none
// RUN: %faulty %s
#include <stdlib.h>
struct header {
  int size;
};
int main(void) {
  void *p = calloc(1, 16);
  if (!p)
    return 0;
  struct header *h = BUG(p + 1, p);
  h->size = 1;
  free(p);
}
