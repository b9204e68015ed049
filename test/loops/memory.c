// A variable in memory is a ranking function only if nothing moves it back.
// RUN: %expect %s
#include <stdio.h>
#include <string.h>
struct state { unsigned left, other; char *out; void (*hook)(struct state *); };
void foreign(struct state *);
static void refill(struct state *s) { s->left = 9; }
static void set(unsigned *n) { *n = 9; }
void install(struct state *s) { s->hook = refill; }
unsigned global;
static void reset(void) { global = 9; }

void member(struct state *s) { while (s->left) s->left--, s->other++; } // proved: s->left
void bytes(struct state *s) { while (s->left) s->left--, *s->out = 1; } // holds-if: modifies `s->left`
void alias(struct state *s, struct state *t) { while (s->left) s->left--, t->left++; } // unknown
void callee(struct state *s) { while (s->left) s->left--, refill(s); } // unknown
void argument(struct state *s) { while (s->left) s->left--, set(&s->left); } // unknown
void hook(struct state *s) { while (s->left) s->left--, s->hook(s); } // unknown
void library(struct state *s) { while (s->left) s->left--, foreign(s); } // unknown
void fill(struct state *s) { while (s->left) s->left--, memset(s, 1, sizeof *s); } // unknown
void copy(struct state *s, struct state *t) { while (s->left) s->left--, *s = *t; } // unknown
void pun(struct state *s) { while (s->left) s->left--, *(char *)s = 9; } // unknown
void shared(void) { while (global) global--, reset(); } // unknown
void device(volatile unsigned *n) { while (*n) --*n; } // unknown
void format(void) { for (int i = 0; i < 9; i++) printf("%n", &i); } // unknown
void local(int c) { unsigned i = 0, k, *p = c ? &i : &k; for (; i < 9; i++) *p = 0; } // unknown
void overlay(void) { union { unsigned n; short half; } u = {0}; for (; u.n < 9; u.n++) u.half = 0; } // unknown
void bits(void) { struct { unsigned n : 3; } b = {0}; while (b.n < 8) b.n++; } // unknown
struct large { long left, padding[8]; };
static void step(struct large copy) { copy.left--; }
void by_value(struct large l) { while (l.left > 0) step(l); } // unknown
