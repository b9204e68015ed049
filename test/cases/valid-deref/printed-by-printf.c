// case: an unterminated string is printed by printf
// property: valid-deref
// verdict: false
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char *p = malloc(3);
  if (!p)
    return 0;
  memset(p, 'a', 3);
  printf("%s\\n", p);
  free(p);
  return 0;
}
