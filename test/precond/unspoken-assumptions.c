// A proof relies on nothing about its inputs, the library or undefined functions that it does not print.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
struct E { struct E *next; unsigned char by; };
int table[16];
// proved: k + p->by < 16; k >= 0; k < 16
void if_null(struct E *p, int k) { if (p) table[k + p->by] = 1; table[k] = 2; }
// proved: k + p->by < 16 for each p; an end of the list p, p->next, ...; k >= 0; k < 16
void if_empty(struct E *p, int k) { for (; p; p = p->next) table[k + p->by] = 1; table[k] = 2; }
// proved: n <= 2305843009213693951
int wraps(int *p, long n) { return n >= 0 && p + n > p + 1; }
// assuming: even if it equals end
int tests_late(char *p, char *end) { return *p && p < end; }
// correct
int tests_first(char *p, char *end) { return p < end && *p; }
// assuming: writable memory at s
void casts_const(const char *s) { *(char *)s = 0; }

struct S { char b[32]; };
// proved: s != NULL; d != NULL; d apart from s
void shifts(struct S *d, struct S *s) { memcpy(d->b, s->b + 4, 28); }
// proved: s != NULL; d != NULL
void assigns(struct S *d, struct S *s) { *d = *s; }
// open: may be the same a[i]
void mirrors(char **a, int n) { for (int i = 0; i < n; i++) memcpy(a[i], a[n - 1 - i] + 1, 2); }
// proved: s != NULL; a string at s; d != NULL; 4 or more elements at d; d apart from s
void prints(char *d, const char *s) { snprintf(d, 4, "a%s", s); }
struct C { int n, m; };
struct G { struct C row[2]; char tail[]; };
struct handle;
// proved: g != NULL; r != NULL; r apart from g
int by_row(struct G *g, struct C (*r)[2]) { g->row->n = 1; r[0]->n = 0; return 1 / g->row->n; }
// proved: g != NULL; h != NULL; a struct C at h; h apart from g
int by_handle(struct G *g, struct handle *h) { g->row->n = 1; ((struct C *)h)->n = 0; return 1 / g->row->n; }
// proved: g != NULL; h != NULL; 2 or more elements at h; h apart from g
int by_tail(struct G *g, struct G *h) { g->row->n = 1; h->tail[4] = 0; return 1 / g->row->n; }

// open: used twice
void list_twice(const char *f, va_list l) { vprintf(f, l); vprintf(f, l); }
// open: used twice
void list_in_loop(const char *f, va_list l, int n) { while (n-- > 0) vprintf(f, l); }
// correct
void list_once(const char *f, va_list l, int x) { x ? vprintf(f, l) : vfprintf(stderr, f, l); }
// wrong
void other_format(const char *f, va_list l) { if (*f) vprintf(f + 1, l); }
// wrong
void kept_by_strtok(void) { strtok(strdup("a b"), " "); }
// correct
void freed_after_strtok(void) { char *s = strdup("a b"); strtok(s, " "); free(s); }
// wrong
void old_message(int a) { const char *s = strerror(a); strerror(a); puts(s); }
// correct
void new_message(int a) { puts(strerror(a)); puts(strerror(a)); }
// wrong
void odd_alignment(void) { char *p = aligned_alloc(3, 63); *p = 0; free(p); }

struct Q { int *out; int (*hook)(int); };
void *other(const void *);
// open: division by zero
int stored(struct Q *q, int *n) { *n = 1; q->out = n; other(q); return 1 / *n; }
// open: division by zero
int copied(struct Q *q) { struct Q c = *q; *c.out = 1; other(&c); return 1 / *q->out; }
// open: division by zero
int below_const(void (*f)(int *const *)) { int n = 1, *p = &n; f(&p); return 1 / n; }
// correct
int is_const(void (*f)(const int *)) { int n = 1; f(&n); return 1 / n; }
// assuming: do not use q to change n
int maybe_stored(struct Q *q, int *n) { *n = 1; other(q); return 1 / *n; }
static int inverse(int x) { return 1 / x; }
// open: may be called back
void nested_callback(void) { struct Q q = {0, inverse}; other(&q); }
// assuming: initialize whatever is read of n
int unset(void) { int n; other(&n); return n; }
// correct
int preset(void) { int n = 0; other(&n); return n; }
// assuming: takes ownership
void given_away(void) { other(calloc(1, 1)); }
// correct
void lent(struct Q *q) { q->out = calloc(1, sizeof(int)); other(q); }
// assuming: points into n
void *passed_back(void) { int n = 0; return other(&n); }
// open: lifetime
void expired(void) { int *p; { int n = 0; p = &n; } other(p); }
// assuming: the freed or expired q->out
void holds_freed(struct Q *q) { free(q->out); other(q); q->out = 0; }
// open: local variable
void left_behind(struct Q *q) { int n = 0; q->out = &n; other(q); }
// correct
void taken_back(struct Q *q) { int n = 0; q->out = &n; other(q); q->out = 0; }
// assuming: accepts NULL
void may_pass_null(const char *s) { other(strchr(s, ':')); }
