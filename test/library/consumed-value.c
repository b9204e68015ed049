// A struct that is passed by value is not used again after the call has freed its contents.
// RUN: %open %fuzz --max-runs 3000 %s | %FileCheck %s --implicit-check-not=error: --implicit-check-not=warning:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <stdlib.h>

typedef struct { int *cell; } value;
value value_new(void) { return (value){calloc(1, sizeof(int))}; }
void value_free(value v) { free(v.cell); }
int value_number(value v) {
  const int number = *v.cell;
  return value_free(v), number;
}
