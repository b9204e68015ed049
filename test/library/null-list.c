// A list without a constructor starts as a null pointer.
// RUN: %not %fuzz %s | %FileCheck %s --implicit-check-not=error:
#include <stdlib.h>

struct list { struct list *next; };

struct list *list_prepend(struct list **head) {
  struct list *node = malloc(sizeof *node);
  node->next = *head;
  return *head = node;
}
// CHECK: null-list.c:[[#@LINE+1]]: error: null pointer
int list_is_long(const struct list *l) { return l->next && l->next->next->next; }
void list_free(struct list *l) {
  for (struct list *next; l; l = next)
    next = l->next, free(l);
}
