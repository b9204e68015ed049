// case: a pointer declared by a loop with a single-statement body still points to its block
// property: valid-memtrack
// verdict: true
#include <stdlib.h>
struct n {
  struct n *next;
};
int main(void) {
  struct n *h = calloc(1, sizeof *h);
  int k = 0;
  if (!h)
    exit(1);
  for (struct n *p = h; p; p = p->next)
    k++;
  for (struct n *p = h; p; p = p->next)
    ;
  for (struct n *p = h, *q = p; q; q = q->next)
    if (k > 5)
      exit(2);
    else
      for (struct n *r = p; r; r = r->next)
        k++;
  free(h);
  return k != 2;
}
