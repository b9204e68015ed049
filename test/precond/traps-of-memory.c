// Errors hidden in earlier iterations, scopes and aliased arguments give no proof, or a precondition that excludes them.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <assert.h>
#include <stdlib.h>
#include <string.h>
struct N { struct N *next, *prev; int x; };
struct A { int a[4], k; };
struct P { int a, b; };
struct B { char b[8]; };
extern int eg;
extern struct P es;
// wrong
int prev_free(int **a, int n) { int s = 0; for (int i = 0; i < n; i++) { if (i) s = *a[i - 1]; free(a[i]); } return s; }
// wrong
int after_free(int **a, int n) { int i; if (n < 1) return 0; for (i = 0; i < n; i++) free(a[i]); return *a[i - 1]; }
// wrong
void free_two(int **a, int n) { for (int i = 0; i < n; i++) { free(a[i]); free(a[i + 1]); } }
// wrong
int prev_write(int **a, int n) { int s = 0; for (int i = 0; i < n; i++) { if (i) s = 10 / *a[i - 1]; *a[i] = 0; } return s; }
// proved: p != NULL; p apart from eg
int ext_g(int *p) { eg = 1; *p = 0; return 1 / eg; }
// proved: p != NULL; p apart from es
int ext_s(struct P *p) { es.a = 1; p->a = 0; return 1 / es.a; }
// proved: p != NULL; q != NULL; 2 or more elements at q; p != q + 1
int twin_view(struct P *p, struct P *q) { ((struct A *)p)->a[0] = 2; q[1].a = 1; p->a = 0; return 1 / q[1].a; }
static int second(struct P v) { return 1 / v.b; }
// proved: s != NULL; p != NULL; p apart from s
int by_value(struct P *s, int *p) { s->a = s->b = 1; *p = 0; return second(*s); }
// proved: s != NULL; c != NULL; c apart from s
int wide(struct B *s, char *c) { unsigned x; memset(s->b, 0, 8); s->b[0] = 1; *c = 0; memcpy(&x, s->b, 4); return 1 / x; }
// wrong
int scope_unrolled(void) { int *p = 0, s = 0; for (int i = 0; i < 2; i++) { int x = 1; if (i) s = *p; p = &x; } return s; }
// wrong
int skip_decl(void) { int s = 0; for (int i = 0; i < 2; i++) { if (i) goto l; int x = 1; l: s = x; } return s; }
// wrong
int literal(void) { int *p; { p = &(int){1}; } return *p; }
// wrong
int goto_decl(int n) { int i = 0, s; goto init; again:; int x = 0; mid: s = 1 / x; if (i >= n) return s; i++; goto again; init: x = 1; goto mid; }
// wrong
int goto_decl_mem(int n) { int i = 0, s; goto init; again:; int x[1] = {0}; mid: s = 1 / x[0]; if (i >= n) return s; i++; goto again; init: x[0] = 1; goto mid; }
// wrong
int order(int n) { struct P a[102], u; if (n < 20 || n > 100) return 0; for (int i = 0; i < n; i++) { a[i] = u; a[i + 1].a = 1; } return a[5].a; }
// wrong
int unset_via_shared(struct P *p, int n) { struct P u, v[100]; if (n < 20 || n > 100) return 0; *p = u; for (int i = 0; i < n; i++) v[i] = *p; return v[3].a; }
// wrong
int unset_in_list(struct N *h) { int u[1]; if (!h) return 0; for (struct N *p = h; p; p = p->next) memcpy(&p->x, u, 4); return h->x; }
// wrong
void before_string(char *s) { assert(strlen(s - 1) >= 1); }
// proved: a block of malloc() at p; s != NULL; p apart from s
int free_member(struct P *s, int *p) { free(p); return s->a; }
// proved: a != NULL if n > 0; n <= the number of elements at a; a block of malloc() at a[i] if n > 0 for each i; n < 257; another a[i] in each iteration
void index_wraps(int **a, int n) { for (int i = 0; i < n; i++) free(a[(unsigned char)i]); }
// wrong
int find(struct N *p, int k) { while (p && p->x != k) p = p->next; return p->x; }
// wrong
void forever(struct N *p) { for (;;) p = p->next; }
// wrong
void all_differ(int *a, int n) { for (int i = 0; i < n; i++) for (int j = 0; j < n; j++) assert(a[i] != a[j]); }
// proved: an end of the list p, p->prev, ...
void walk_prev(struct N *p) { while (p) p = p->prev; }
void hand_on(void *);
// wrong
int rounded(void) { _Alignas(16) int x[8] = {1}; hand_on((void *)((unsigned long)&x[1] & ~15ul)); return 1 / x[0]; }
// wrong
int rounded_within(void) { _Alignas(16) int x[8] = {1}; int *at = (int *)((unsigned long)&x[1] & ~15ul); hand_on(&at); return 1 / x[0]; }
// proved: p != NULL; s != NULL; p apart from s
int unset_member(struct P *s, int *p) { int none[1]; struct P z = {0, 0}; memcpy(p, none, sizeof none); if (memcmp(s, &z, sizeof z)) return *p = 1; return *p = 0; }
