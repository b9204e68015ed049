// A hash table with a list in each bucket.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination
// flaw 1: memory-cleanup
// flaw 2: valid-deref
// input: 3 18 15 31 3
#include <stdio.h>
#include <stdlib.h>
struct entry {
  unsigned key;
  struct entry *next;
};
int main(void) {
  struct entry **buckets = calloc(16, sizeof *buckets);
  for (unsigned key; scanf("%u", &key) == 1;) {
    struct entry **bucket = &buckets[key % 16 + (FLAW == 2)], *e = *bucket;
    while (e && e->key != key)
      e = e->next;
    if (e)
      continue;
    e = malloc(sizeof *e);
    e->key = key, e->next = *bucket;
    *bucket = e;
  }
  for (int i = 0; i < 16 - (FLAW == 1); i++)
    for (struct entry *e = buckets[i], *next; e; e = next)
      next = e->next, free(e);
  free(buckets);
}
