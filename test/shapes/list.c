// A sorted list that grows with the input, changed through a pointer to a link.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized no-overflow termination
// flaw 1: valid-deref
// flaw 2: valid-memtrack
// flaw 3: termination
// input: 5 3 8 9 7 -8 -4
#include <stdio.h>
#include <stdlib.h>
struct node {
  int value;
  struct node *next;
};
int main(void) {
  struct node *list = NULL;
  for (int x; scanf("%d", &x) == 1 && x > -1000;) {
    struct node **link = &list;
    while (*link && (*link)->value < abs(x))
      if (FLAW != 3 || (*link)->value != 7)
        link = &(*link)->next;
    if (x >= 0) {
      struct node *new = malloc(sizeof *new);
      *new = (struct node){x, *link};
      *link = new;
    } else if (*link) {
      struct node *gone = *link;
      if (FLAW != 1 || !gone->next)
        *link = FLAW == 2 ? NULL : gone->next;
      free(gone);
    }
  }
  while (list) {
    struct node *next = list->next;
    free(list);
    list = next;
  }
}
