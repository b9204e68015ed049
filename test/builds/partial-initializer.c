// The shape analysis supports a static compound literal that omits members.
// RUN: %check --engine shapes --property memory-safety %s
#include <stdio.h>
#include <stdlib.h>

struct cell { int kind; int mark; union { long number; struct cell *next; }; };
static struct cell *end = &(struct cell){1};

int main(void) {
  struct cell *first = NULL, *c;
  while (getchar() != EOF && (c = malloc(sizeof *c))) {
    c->next = first;
    first = c;
  }
  while ((c = first)) {
    first = c->next;
    free(c);
  }
  return end->mark;
}
