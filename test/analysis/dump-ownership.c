// dump-analysis=ownership prints which variables own an allocation.
// RUN: %clang -fsyntax-only %plugin %arg dump-analysis=ownership %s | %FileCheck %s

#include <stdlib.h>

int main(void) {
  char *p = malloc(1);
  if (!p)
    return 1;
  char *q = p;
  free(q);
}

// CHECK-LABEL: function main:
// CHECK:        --declare char *p-->
// CHECK-NEXT: {p: null|owned}
// CHECK:      {p: owned}
// CHECK-NEXT:   --declare char *q-->
// CHECK-NEXT: {q: owned}
// CHECK-NEXT:   --call free(q)-->
// CHECK-NEXT: {}
