// case: Variables that are `register`, or whose declaration a jump skips, hold blocks at the end.
// property: valid-memtrack
// verdict: true
#include <stdlib.h>
static void end(register char *given, int skips) {
  register char *own = malloc(1);
  if (skips)
    goto there;
  char *late = NULL;
there:
  late = malloc(1);
  exit(0);
}
int main(void) { end(malloc(1), 1); }
