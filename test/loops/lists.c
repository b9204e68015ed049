// A traversal is proved if its links are acyclic, unless the loop itself may close a cycle.
// RUN: %expect %s
#include <stdlib.h>
struct node { int key; struct node *next, *prev, *left, *right; };
struct list { struct node *head; };
static struct node *after(struct node *p) { return p->next; }
static void append(struct node *p) { p->next = calloc(1, sizeof *p); }

void walk(struct node *p) { while (p) p = p->next; } // holds-if: the links `p->next` are acyclic
void call(struct node *p) { while (p) p = after(p); } // holds-if: acyclic
void search(struct node *p, int k) { while (p) p = k < p->key ? p->left : p->right; } // holds-if: acyclic
void last(struct node **p) { while (*p) p = &(*p)->next; } // holds-if: acyclic
void clear(struct list *l) { while (l->head) { struct node *n = l->head->next; free(l->head); l->head = n; } } // holds-if: acyclic
void reverse(struct node *p, struct node *r) { while (p) { struct node *n = p->next; p->next = r; r = p; p = n; } } // holds-if: acyclic
void stays(struct node *p) { while (p) if (p->key) p = p->next; } // unknown
void restarts(struct node *p, struct node *h) { while (p) p = p->key ? p->next : h; } // unknown
void both_ways(struct node *p) { while (p) p = p->key ? p->next : p->prev; } // unknown
void arithmetic(struct node *p) { while (p) p = p->key ? p->next : p - 1; } // unknown
void closes(struct node *p) { for (; p; p = p->next) p->next = p; } // unknown
void closes_ahead(struct node *p) { for (; p->next; p = p->next) p->next->next = p; } // unknown
void grows(struct node *p) { for (; p; p = p->next) append(p); } // unknown
void ordered(struct node *p) { while (p) if (p->next < p) p = p->next; } // unknown
void removes(struct node **p) { while (*p) if ((*p)->key) *p = (*p)->next; else p = &(*p)->next; } // holds-if: acyclic
void keeps(struct node **p) { while (*p) if ((*p)->key) *p = (*p)->next; } // unknown
void skips_head(struct node *p, struct node *head) { while (p != head) p = p->next->next; } // unknown
void (*visit)(struct node *) = append;
void callback(struct node *p) { for (; p; p = p->next) visit(p); } // unknown

static void unlink_node(struct node *p) { if (p->prev) p->prev->next = p->next; }
static void bend(struct node *p) { p->next->next = p->prev->next; }
static void cut(struct node *p) { p->next = 0; }
static void push(struct list *l, int key) { struct node **p = &l->head; if (*p) p = &(*p)->next; *p = calloc(1, sizeof **p); }
void unlinks(struct node *p) { for (struct node *n; p; p = n) n = p->next, unlink_node(p); } // holds-if: acyclic
void bends(struct node *p) { for (; p; p = p->next) bend(p); } // unknown
void sees_cut(struct node *p) { while (p) { struct node *n = p->next; cut(p); if (p->next == n) p = n; } } // unknown
void work_list(struct list *l) { for (struct node *p = l->head; p; p = p->next) push(l, p->key); } // unknown
void unlinks_start(struct node *h) { struct node *p = h; do { if (p->key) unlink_node(p); p = p->next; } while (p != h); } // unknown
void skips_end(struct node *p, struct node *h) { for (; p != h; p = p->next) p->next = p->next->next; } // unknown
static void pass(struct node *p) {}
static void mark(struct node *p) { p->key = 1; }
void (*const handlers[])(struct node *) = {append, pass, mark, cut};
void dispatches(struct node *p) { for (; p; p = p->next) handlers[p->key](p); } // unknown
