// An indirect call may precede the header that declares its target's types.
// RUN: %transver-cc --property file-handle -w %s -o %t && %t
// RUN: %not --crash %t twice 2>&1 | %FileCheck %s
// CHECK: ERROR: TransVer: object is already closed
int apply(int (*function)(void *), void *object) { return function(object); }
#include <stdio.h>
int main(int count, char **words) {
  FILE *file = fopen("/dev/null", "r");
  while (count--)
    apply((int (*)(void *))fclose, file);
}
