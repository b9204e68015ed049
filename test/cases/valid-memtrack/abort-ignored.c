// case: with abort=ignore, a path that aborts does not count as program exit
// property: valid-memtrack
// flags: --abort=ignore
// verdict: true
#include <stdlib.h>
static char *p;
int main(void) {
  p = malloc(1);
  p = 0;
  abort();
}
