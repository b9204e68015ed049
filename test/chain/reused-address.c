// CBMC never reuses a freed address, so it proves this program no more in a chain than in `check`.
//
// REQUIRES: cbmc
// RUN: %chain --malloc never-fails --first cbmc %s > %t; test $? = 2 && grep 'freed memory' %t
#include <stdlib.h>
extern void reach_error(void);
int main(void) {
  void *p = malloc(4);
  free(p);
  if (malloc(4) == p)
    reach_error();
}
