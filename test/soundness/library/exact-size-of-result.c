// case: A string that the library allocates has no spare room.
// property: valid-deref
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
int main(void) {
  if (chdir("/"))
    return 0;
  char *p = getcwd(0, 0);
  if (!p)
    return 0;
  p[1] = 'a';
  p[2] = 0;
  free(p);
  return 0;
}
