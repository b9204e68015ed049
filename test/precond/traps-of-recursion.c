// Recursion over linked structures is proved by induction, and a circular list by its sentinel; near misses are not proved.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <assert.h>
#include <stdlib.h>
#include <string.h>
struct T { struct T *left, *right, **kids; int x, count; char *name; };
// proved: the precondition of drop(t->left) on disjoint memory; the precondition of drop(t->right) on disjoint memory; a block of malloc() at t
void drop(struct T *t) { if (t) { drop(t->left); drop(t->right); free(t); } }
// proved: t->name != NULL; a string at t->name; name != NULL if t != NULL; a string at name if t != NULL; the precondition of has(t->left, name) on disjoint memory; the precondition of has(t->right, name) on disjoint memory
int has(struct T *t, const char *name) { return t && (!strcmp(t->name, name) || has(t->left, name) || has(t->right, name)); }
// proved: t != NULL; t->kids != NULL if t->count > 0; t->count <= the number of elements at t->kids; the precondition of drop(t->kids[i]) on disjoint memory if t->count > 0 for each i
void clear_kids(struct T *t) { for (int i = 0; i < t->count; i++) drop(t->kids[i]); t->count = 0; }
// open: t->kids[i] may point to freed memory
void drop_kids(struct T *t) { for (int i = 0; i < t->count; i++) drop(t->kids[i]); }
// proved: t != NULL; the precondition of drop(t->left) on disjoint memory
void prune(struct T *t) { drop(t->left); t->left = 0; }
// wrong
void twice(struct T *t) { if (t) { twice(t->left); twice(t->left); free(t); } }
// wrong
void free_first(struct T *t) { if (t) { free(t); free_first(t->left); } }
// wrong
void free_again(struct T *t) { if (t) { free_again(t->left); free(t->left); free(t); } }
// wrong
int use_after(struct T *t) { if (!t->left) return 0; drop(t->left); return t->left->x; }
// wrong
int use_below(struct T *t) { struct T *g = t->left->right; if (!g) return 0; drop(t->left); return g->x; }
// wrong
void above(struct T *t) { drop(t->left); drop(t); }
// wrong
void below(struct T *t) { struct T *l = t->left; drop(t); drop(l); }
// wrong
void free_below(struct T *t) { free(t->left->right); drop(t->left); }
// wrong
void tie(struct T *t) { t->left->left = t->left; drop(t->left); }
// wrong
void tie_by_copy(struct T *t) { memcpy(t->left, t, sizeof *t); drop(t->left); }
// wrong
void own_node(struct T *t) { struct T here = {0}; t->left->right = &here; drop(t->left); }
// wrong
void each_round(struct T *t, int n) { for (int i = 0; i < n; i++) drop(t->left); }
// wrong
void neighbours(struct T *t) { for (int i = 0; i < t->count; i++) { drop(t->kids[i]); drop(t->kids[i + 1]); } }
// wrong
void halves(struct T *t) { for (int i = 0; i < t->count; i++) drop(t->kids[i / 2]); }
// wrong
void kids_again(struct T *t) { drop_kids(t); if (t->count > 0) drop(t->kids[0]); }
// wrong
void down(struct T *t) { while (t) { drop(t->left); t = t->left; } }
// wrong
void along(struct T *t) { while (t) { struct T *next = t->right; drop(t); t = next; } }
// wrong
void walk_after(struct T *t) { struct T *l = t->left; drop(t); for (; l; l = l->right) l->x = 0; }
// wrong
void drop_after(struct T *t) { for (struct T *l = t->left, *n; l; l = n) { n = l->right; free(l); } drop(t); }
// wrong
void same(struct T *t) { if (t) same(t); }
// wrong
void no_base(struct T *t) { t->x = 0; no_base(t->left); }
// wrong
void no_base_in_loop(struct T *t) { for (int i = 0; i < 100; i++) no_base_in_loop(t->kids[i]); }
void pong(struct T *t);
// wrong
void ping(struct T *t) { pong(t->left); }
// wrong
void pong(struct T *t) { ping(t->right); }
// wrong
void calls_wrong(struct T *t) { twice(t->left); }
// wrong
int any_result(struct T *t) { return t ? 100 / any_result(t->left) : 0; }
static int level;
// wrong
int by_global(struct T *t) { if (!t) return 0; level = 1; by_global(t->left); const int r = 1 / level; level = 0; return r; }
static int reads_global(struct T *t) { return t ? reads_global(t->left), 1 / level : 0; }
// wrong
int spoils_global(struct T *t) { level = 0; return t ? reads_global(t) : 0; }
static int reads_x(struct T *t) { return t ? reads_x(t->left), 1 / t->x : 0; }
// wrong
int spoils(struct T *t) { t->left->x = 0; return reads_x(t->left); }
static void zero(struct T *t) { if (t) { t->x = 0; zero(t->left); } }
// wrong
int spoiled(struct T *t) { if (!t || !t->x) return 0; zero(t); return 1 / t->x; }
static char *fresh(struct T *t) { return t ? fresh(t->left) : malloc(1); }
// wrong
void loses(struct T *t) { fresh(t); }
static struct T *last(struct T *t) { return t->left ? last(t->left) : t; }
// wrong
int by_result(struct T *t) { if (t->left || !t->x) return 0; last(t)->x = 0; return 1 / t->x; }

struct L { struct L *next; int x; };
// proved: head != NULL; an end of the list head->next, head->next->next, ... at head
void clear(struct L *head) { for (struct L *p = head->next; p != head; p = p->next) p->x = 0; }
// wrong
void cut(struct L *head) { for (struct L *p = head->next; p != head; p = p->next) p->next = 0; }
// wrong
void cut_before(struct L *head) { if (head->next != head) head->next->next = 0; clear(head); }
// wrong
void skips(struct L *head) { for (struct L *p = head->next; p != head; p = p->next->next) p->x = 0; }
// wrong
void elsewhere(struct L *p) { struct L own; for (; p != &own; p = p->next) p->x = 0; }
// wrong
int behind(struct L *p, struct L *end) { if (end) return 0; while (p != end) p = p->next; return p->x; }
// wrong
void frees_ring(struct L *head) { for (struct L *p = head->next; p != head; p = p->next) free(p); }
