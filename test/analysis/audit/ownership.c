// A program that overwrites its only pointer is not inferred to be free of leaks.
// test/seed-faults breaks the analysis to show that the audit notices.
// RUN: %transver-cc --property audit -w -fsanitize=address %s -o %t && env ASAN_OPTIONS=leak_check_at_exit=0 %t
#include <stdlib.h>
void *p;
int main(void) {
  p = malloc(1);
  p = malloc(1);
  p = malloc(1);
  free(p);
}
