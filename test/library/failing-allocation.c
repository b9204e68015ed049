// Allocations fail if the library checks for that, unless the user says that they do not.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 3000 %s | %FileCheck %s
// RUN: %open %fuzz --max-runs 3000 --malloc never-fails %s
// The reproducer fails when it is built as its comment says.
// RUN: cd %t.bugs && sed -n "s|^// Run: ||p" *.c > run && %not bash run 2>&1 | grep "Direct leak"
// CHECK: error: memory leak after a failed allocation
// CHECK: pair_new(), whose allocation 2 fails
#include <stdlib.h>

struct pair { char *key; };

struct pair *pair_new(void) {
  struct pair *pair = malloc(sizeof *pair);
  if (!pair || !(pair->key = malloc(8)))
    return NULL;
  return pair;
}
void pair_free(struct pair *pair) { free(pair->key), free(pair); }
