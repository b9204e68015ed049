// An allocation can fail after hundreds of others.
// RUN: %not %fuzz --malloc may-fail %s | grep 'whose allocation 501 fails'
#include <stdlib.h>

void load(void) {
  for (int i = 0; i < 500; i++)
    free(malloc(1));
  char *last = malloc(1);
  *last = 0;
  free(last);
}
