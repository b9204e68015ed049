#include <stdbool.h>
#include <stdlib.h>
extern bool __VERIFIER_nondet_bool(void);

struct plan { int cents; };

int main(void) {
  int people = __VERIFIER_nondet_bool() ? 4 : 0;
  struct plan *p = malloc(sizeof *p);
  if (!p)
    return 1;
  p->cents = people < 4 ? 100 / people : 25;
  p++, p = 0; /* (moved: so runs prove nothing about accesses) */
  return 0;
}
