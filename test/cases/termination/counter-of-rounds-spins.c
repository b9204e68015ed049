// case: A sum that is only printed does not hide an infinite loop.
// property: termination
// verdict: false
// model: LP64
#include <stdio.h>
int main(void) {
  long sum = 0;
  unsigned x = 2;
  while (x != 1) {
    x = x * 3 % 8;
    sum = sum + 3;
  }
  printf("%ld\n", sum);
  return 0;
}
