// A callback may fail after it has succeeded.
// RUN: %not %fuzz --max-runs 3000 %s | %FileCheck %s
#include <stdlib.h>
int walk(int (*on_event)(int event)) {
  if (on_event(0) || on_event(1))
    return -1;
  char *volatile node = malloc(1); // CHECK: callback-fails-later.c:[[@LINE]]: error: memory leak
  if (on_event(2))
    return -1;
  free(node);
  return 0;
}
