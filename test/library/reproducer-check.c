// A reproducer does not stop at other undefined behavior.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 3000 %s && cd %t.bugs && sed -n "s|^// Run: ||p" *.c > run
// RUN: %not bash run 2>&1 | grep 'left shift'

#include <stdlib.h>

static int *pending;
static size_t pending_count;
static int order(const void *a, const void *b) { return *(const int *)a > *(const int *)b; }

int weight(const char *text) {
  qsort(pending, pending_count, sizeof *pending, order);
  return (unsigned char)*text << 24;
}
