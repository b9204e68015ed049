// A circular doubly linked list with a sentinel, traversed backward.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination
// flaw 1: valid-deref
// flaw 2: termination
// input: abcdbe
#include <stdio.h>
#include <stdlib.h>
struct node {
  struct node *next, *before;
  int key;
};
static struct node ring = {&ring, &ring, 0};
static void leave(struct node *n) {
  n->before->next = n->next;
  if (FLAW != 1)
    n->next->before = n->before;
  free(n);
}
int main(void) {
  for (int c; (c = getchar()) != EOF;) {
    struct node *at = ring.before;
    while ((at != &ring || FLAW == 2) && at->key != c)
      at = at->before;
    if (at != &ring) {
      leave(at);
      continue;
    }
    struct node *new = malloc(sizeof *new);
    *new = (struct node){&ring, ring.before, c};
    ring.before = ring.before->next = new;
  }
  while (ring.next != &ring)
    leave(ring.next);
}
