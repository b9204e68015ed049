// case: terminated strings are printed, and a format that consumes none
// property: valid-deref
// verdict: true
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char *p = malloc(3);
  if (!p)
    return 0;
  strcpy(p, "ab");
  puts(p);
  printf("%s", p);
  printf("%d%%\n", 3);
  fwrite(p, 1, 3, stdout);
  free(p);
  return 0;
}
