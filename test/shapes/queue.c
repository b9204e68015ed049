// A queue's counter determines whether it has a node, and its tail pointer stays up to date.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination assert
// flaw 1: valid-deref
// flaw 2: null-dereference
// input: ab--cd---
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
struct node {
  struct node *next;
};
struct queue {
  struct node *first, *last;
  int size;
};
static void put(struct queue *q) {
  struct node *new = calloc(1, sizeof *new);
  *(q->last ? &q->last->next : &q->first) = new;
  q->last = new;
  q->size++;
}
static void take(struct queue *q) {
  struct node *gone = q->first;
  if (!(q->first = gone->next) && FLAW != 1)
    q->last = NULL;
  q->size -= FLAW != 2 || q->first;
  free(gone);
}
int main(void) {
  struct queue q = {0};
  for (int c; (c = getchar()) != EOF;)
    if (c != '-')
      put(&q);
    else if (q.size > 0)
      take(&q);
  while (q.size > 0)
    take(&q);
  assert(!q.first);
}
