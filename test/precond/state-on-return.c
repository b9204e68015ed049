// What a function hands to its caller is live, whole and initialized, or else the proof says what it assumes.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
struct N { struct N *next; char *name; };
struct L { struct N *head; };
struct B { char *p; size_t n, cap; };
struct V { char **a; int n; };
struct R { char *start, *at; };

// open: l->head may point to freed
void free_list(struct L *l) { for (struct N *p = l->head, *q; p; p = q) q = p->next, free(p->name), free(p); }
// correct
void clear_list(struct L *l) { free_list(l); l->head = 0; }
// assuming: into the freed p
void unlinks(struct L *l) {
  for (struct N *p = l->head, *q = 0; p; q = p, p = p->next)
    if (!p->name) { if (q) q->next = p->next; else l->head = p->next; free(p); return; }
}
// open: v->a[i] may point to freed
void free_all(struct V *v) { for (int i = 0; i < v->n; i++) free(v->a[i]); }
// correct
void destroy_all(struct V *v) { free_all(v); free(v->a); free(v); }
// assuming: no pointer into the freed a[i]
void clear_all(char **a, int n) { for (int i = 0; i < n; i++) free(a[i]), a[i] = 0; }
// assuming: do not use the freed v->a[i]
void forget_all(struct V *v) { free_all(v); v->n = 0; }
static void drop(struct N *p) { if (p) drop(p->next), free(p); }
// open: l->head may point to freed
void drop_list(struct L *l) { drop(l->head); }
// correct
void drop_and_clear(struct L *l) { drop(l->head); l->head = 0; }
// open: l->head may point to freed
void free_equal(struct L *l, struct N *n) { if (l->head == n) free(n); }
// correct
void clear_equal(struct L *l, struct N *n) { if (l->head == n) free(n), l->head = 0; }
// assuming: the freed r->start is left in r->at
void keeps_alias(struct R *r) { free(r->start); r->start = 0; }
// correct
void clears_alias(struct R *r) { free(r->start); r->start = r->at = 0; }
// open: d->p may point to freed
void copies_freed(struct B *d, struct B *s) { *d = *s; free(s->p); s->p = 0; }
// correct
void moves(struct B *d, struct B *s) { *d = *s; s->p = 0; }

// open: local variable
struct B returns_local(void) { char t[8] = "a"; return (struct B){t, 1, 8}; }
// correct
struct B returns_block(void) { return (struct B){calloc(8, 1), 1, 8}; }
// correct
void spread(char **o, int n, char *t) { for (int i = 0; i < n; i++) o[i] = t; }
// open: local variable
void spreads_local(char **o, int n) { char t[8] = ""; spread(o, n, t); }
// open: local variable
char *rounds_local(void) { char t[64] = ""; return (char *)((uintptr_t)(t + 15) & ~15ul); }
// open: bytes that are no pointer
void reads_pointer(struct B *b, FILE *f) { fread(b, sizeof *b, 1, f); }
// correct
void reads_number(struct B *b, FILE *f) { fread(&b->n, sizeof b->n, 1, f); }

// open: a whole struct N
struct N *too_small(void) { return calloc(1, sizeof(struct N *)); }
// open: uninitialized
struct N *untouched(void) { return malloc(sizeof(struct N)); }
// assuming: the elements at the result
struct N *first_only(void) { return memset(malloc(4 * sizeof(struct N)), 0, sizeof(struct N)); }
// correct
struct N *zeroed(void) { return calloc(4, sizeof(struct N)); }
struct F { int n; unsigned flag : 1; };
// open: 'flag'
struct F *no_flag(void) { struct F *f = malloc(sizeof *f); f->n = 0; return f; }
// open: 'cap'
void copies_half(struct B *o) { struct B b; b.p = 0, b.n = 0; *o = b; }
// correct
void copies_whole(struct B *o) { struct B b; b.p = 0, b.n = b.cap = 0; *o = b; }
// assuming: check the bounds
int *any_element(int *a, int i) { return a + i; }
// correct
int *used_element(int *a, int i) { a[i] = 0; return a + i; }
// assuming: do not write to the constant
char *as_writable(void) { return ""; }
// correct
const char *as_constant(void) { return ""; }

// wrong
void orphans(struct L *l) { l->head->name = calloc(1, 1); free(l); }
// correct
struct N *adopts(struct L *l) { struct N *n = l->head; n->name = calloc(1, 1); free(l); return n; }
// correct
void name_all(struct N *p) { if (p) name_all(p->next), p->name = calloc(1, 1); }
// wrong
void names_orphans(struct N *p) { name_all(p->next); free(p); }
