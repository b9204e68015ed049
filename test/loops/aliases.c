// The assumption about writes of other types does not cover a write of the same type, however it is spelled.
// RUN: %expect %s
#include <string.h>
struct first { int i, n; } global;
struct array { int k, a[4]; };
struct passed { int k, i; };
struct stored { int k, n; } stored;
int *member = &stored.n, count;
static void back(struct first *s) { s->i--; }
static void back_global(void) { global.i--; }
static void fill(int *p, int n) { while (n > 0) n--, *p++ = 0; } // proved
static void reset(void) { count = 0; }

void first_member(void) { for (; global.i < 9; global.i++) back(&global); } // unknown
void first_member_written(struct first *s) { for (; s->i < 9; s->i++) back_global(); } // unknown
void moving_pointer(void) { struct array s; for (s.a[1] = 0; s.a[1] < 9; s.a[1]++) fill(s.a, 4); } // unknown
void parameter(struct passed *s, int *p) { for (; s->i < 9; s->i++) *p = 0; } // unknown
void passes(struct passed *s) { parameter(s, &s->i); }
void initializer(void) { for (; stored.n < 9; stored.n++) *member = 0; } // unknown
void cast(struct first *s, void *v) { for (; s->n < 9; s->n++) *(struct first *)v = global; } // unknown
void copied(void) { for (struct { int x; } t; memcpy(&t, &count, 4), t.x < 9; count++) reset(); } // unknown
struct counts { int of[4]; } totals;
void first_array(struct counts *c, int k) { while (c->of[0] > 0) c->of[0]--, totals.of[k]++; } // unknown

// A caller outside the project may pass &s->pos, although the types are equal.
struct cursor { unsigned long pos, end; };
void outside(struct cursor *s, unsigned long *out) { while (s->pos < s->end) s->pos++, *out = 0; } // holds-if: no callback, foreign code or pointer alias
