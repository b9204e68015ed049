// A reproducer fails before the fix, and passes after it.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 3000 %s && cd %t.bugs && sed -n "s|^// Run: ||p" *.c > run
// RUN: %not bash run && sed 's/ -g / -DFIXED /' run | bash

#include <stdlib.h>
#include <string.h>

int first_byte(const char *data, size_t size) {
  char *copy = malloc(size + 1);
  if (!copy || !size) {
#ifdef FIXED
    free(copy);
#endif
    return -1;
  }
  int first = *(char *)memcpy(copy, data, size);
  free(copy);
  return first;
}
