// Transferred, borrowed and detached objects are each destroyed once, and not used afterwards.
// RUN: %open %fuzz %s 2>&1 | %FileCheck %s --implicit-check-not=error: --implicit-check-not=warning:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <stdlib.h>

struct node { struct node *child, *next; };

struct node *node_new(void) { return calloc(1, sizeof(struct node)); }
void node_adopt(struct node *parent, struct node *child) { child->next = parent->child, parent->child = child; }
struct node *node_first(struct node *parent) { return parent->child; }
struct node *node_take(struct node *parent) {
  struct node *child = parent->child;
  if (child)
    parent->child = child->next, child->next = NULL;
  return child;
}
void node_free(struct node *node) {
  while (node->child)
    node_free(node_take(node));
  free(node);
}
