// case: A terminator is overwritten through an address that was an integer.
// property: valid-deref
// provers: none
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <stdint.h>
int main(void) {
  _Alignas(4) char b[4] = "abc";
*(int *)(uintptr_t)b = 0x41414141;
printf("%zu\n", strlen(b));
  return 0;
}
