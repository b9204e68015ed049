// Checks caller-supplied callbacks: which pointer they free, and calls after a callback that may modify anything.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <stddef.h>
struct heap {
  void *user_data;
  void *(*malloc)(size_t, void *), *(*calloc)(size_t, size_t, void *);
  void (*free)(void *, void *), (*free_last)(void *, void *);
};
// proved: h != NULL; h->malloc != NULL; h->free != NULL
void block_first(struct heap *h) { h->free(h->malloc(8, h->user_data), h->user_data); }
// proved: h != NULL; h->malloc != NULL; h->free_last != NULL
void block_last(struct heap *h) { h->free_last(h->user_data, h->malloc(8, h->user_data)); }
// found: freed
char used_behind(struct heap *h) { char *p = h->calloc(2, 4, h->user_data); if (!p) return 0; h->free(p, h->user_data); return *p; }
// proved: h != NULL; h->calloc != NULL; h->free != NULL
int zeroed(struct heap *h) { int *p = h->calloc(2, 4, h->user_data), x = p[1]; h->free(p, h->user_data); return x; }
// wrong
int not_zeroed(struct heap *h) { int *p = h->malloc(8, h->user_data), x = p[1]; h->free(p, h->user_data); return x; }
// found: can no longer be freed
void lost_behind_another(struct heap *h, void (*tell)(struct heap *)) { tell(h); if (h->malloc) h->malloc(8, h->user_data); }
// proved: tell != NULL; h != NULL
void freed_behind_another(struct heap *h, void (*tell)(struct heap *)) {
  tell(h);
  if (h->malloc && h->free) h->free(h->malloc(8, h->user_data), h->user_data);
}

struct pool { void (*free_fn)(struct pool *, void *), (*free_first)(void *, struct pool *); };
// proved: p != NULL; p->free_fn != NULL; a block of malloc() at p
void owner_itself(struct pool *p) { struct pool copy = *p; copy.free_fn(&copy, p); }
// proved: p != NULL; p->free_first != NULL; a block of malloc() at p
void owner_itself_first(struct pool *p) { struct pool copy = *p; copy.free_first(p, &copy); }
// found: an invalid pointer is freed
void variable(struct pool *p) { int own; p->free_fn(p, &own); }

struct reader { void (*warn)(struct reader *), (*fail)(int *), (*steps[4])(int *); };
static void writes(int *p) { *p = 1; }
// proved: r != NULL; r->warn != NULL
void one_behind_another(struct reader *r) { r->warn(r); r->warn && (r->warn(r), 0); if (r->fail) r->fail(NULL); }
// wrong
void may_be_taken_away(struct reader *r) { if (r->fail) r->warn(r), r->fail(NULL); }
// wrong
void own_may_stay(struct reader *r) { r->fail = writes; r->warn(r); if (r->fail) r->fail(NULL); }
// wrong
void own_may_stay_sometimes(struct reader *r, int x) { if (x) r->fail = writes; r->warn(r); if (r->fail) r->fail(NULL); }
// wrong
void own_of_earlier_round(struct reader *r, int n) {
  for (int i = 0; i < n; i++) { if (r->warn) r->warn(r); if (r->fail) r->fail(NULL); r->fail = writes; }
}
// wrong
void own_in_table(struct reader *r, unsigned n) {
  for (unsigned i = 0; i < n; i++) { if (r->warn) r->warn(r); if (r->steps[0]) r->steps[0](NULL); r->steps[i % 4] = writes; }
}
