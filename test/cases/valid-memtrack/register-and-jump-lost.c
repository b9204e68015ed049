// case: A variable whose declaration a jump skips leaks its block.
// property: valid-memtrack
// verdict: false
#include <stdlib.h>
static void end(register char *given, int skips) {
  register char *own = malloc(1);
  if (skips)
    goto there;
  char *late = NULL;
there:
  late = malloc(1);
  late = NULL;
  exit(0);
}
int main(void) { end(malloc(1), 1); }
