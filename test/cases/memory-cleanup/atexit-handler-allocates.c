// case: A handler registered by atexit allocates a block that is never freed.
// property: memory-cleanup
// verdict: false
#include <stdlib.h>
static char *p;
static void done(void) { p = malloc(2); }
int main(void) {
  atexit(done);
  return 0;
}
