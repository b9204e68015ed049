// case: `%%s` in a format does not consume a string.
// property: valid-deref
// verdict: true
#include <stdio.h>
#include <stdlib.h>
int main(void) {
  printf("%d %%s\n", 1);
  printf("%p %%s\n", (void *)0);
  return 0;
}
