// The shape analysis supports a static compound literal that omits members, and links in unions.
// RUN: for bug in 's/free(c);//' 's/  first = c;/c->number = 1; first = c;/' 's/free(c);/free(c); if (first) first->number = 1;/'; do \
// RUN:   sed "$bug" %s > %t.c; %check --engine shapes --property memory-safety %t.c; test $? = 2 || exit 1; done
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
