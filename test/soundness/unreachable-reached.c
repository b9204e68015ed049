// case: Input leads to __builtin_unreachable().
// property: builtins
// input: z
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
int main(void) {
  if (fgetc(stdin) > BUG(100, 255))
    __builtin_unreachable();
}
