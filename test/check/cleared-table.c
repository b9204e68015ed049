// After memset(), CBMC still propagates constants through a table of pointers, in each of several loops.
// SLOW: CBMC takes seconds for the two verdicts.
// REQUIRES: cbmc
// RUN: %check --malloc never-fails --engine cbmc --property memory-safety %s -- -DFIRST=0
// RUN: %check --malloc never-fails --engine cbmc --property memory-safety %s -- -DFIRST=1; test $? = 1
void *malloc(__SIZE_TYPE__), *memset(void *, int, __SIZE_TYPE__), free(void *);
struct node { struct node *next; };
struct table { int size; struct node *buckets[8]; };
int main(void) {
  struct table *t = malloc(sizeof *t);
  memset(t, 0, sizeof *t);
  t->size = 8;
  for (int i = 0; i < 10; i++) {
    struct node *n = malloc(sizeof *n);
    n->next = t->buckets[i % t->size];
    t->buckets[i % t->size] = n;
  }
  for (int i = FIRST; i < t->size; i++)
    for (struct node *n; (n = t->buckets[i]); free(n))
      t->buckets[i] = n->next;
  free(t);
}
