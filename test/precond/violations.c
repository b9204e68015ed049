// An error that no caller can avoid is a violation, reported at the call and confirmed by an execution.
// REQUIRES: sandbox
// RUN: %python %S/Inputs/expect.py %transver %s %t
#include <stdlib.h>
#include <string.h>

struct box { int *items; int count; char *name; };
static unsigned mean(unsigned sum, unsigned n) { return sum / n; }
static void fill(int *p, int n) { for (int i = 0; i < n; i++) p[i] = i; }
static void put(struct box *b, int *at) { if (b->count > 3) *at = b->count; }
static size_t size_of(const struct box *b) { return strlen(b->name); }

// found: in mean()
unsigned zero(struct box *b) { return b && b->count == 7 ? mean(1, b->count - 7) : 0; }
// found: a null pointer is used
void null(struct box *b) { if (b && b->items) put(b, NULL); }
// found: a write is outside of own
int too_long(void) { int own[40]; fill(own, 64); return own[0]; }
// found: a write is outside of the allocated block
int *one_more(int n) { if (n < 1 || n > 99) return 0; int *p = malloc(n * sizeof *p); fill(p, n + 1); return p; }
// found: a write is outside of own
int sometimes(int is_large) { char own[8]; memset(own, 1, is_large ? 100 : 4); return own[0]; }
// found: freed memory is used
size_t freed(struct box *b) { free(b->name); return size_of(b); }
// found: can no longer be freed
int lost(int n) { char *p = malloc(10); if (n < 0) return -1; free(p); return 0; }
// found: in put()
void checked_before(struct box *b, int *at) { if (!at) put(b, at); }

// A bug in a function is not attributed to its callers, and a precondition is not a bug.
// open: a write is outside of own
int calls_wrong(void) { return too_long(); }
// (Nor is a null argument, on a line that has a candidate violation for another reason.)
// open
size_t each_freed(struct box *b, char **all, const int *order, int n) {
  size_t length = 0;
  for (int i = 0; i < n; i++) { length ^= strlen(all[i]); free(all[i]); i += !order[i]; }
  return length + size_of(b);
}
// proved: b != NULL; b->name != NULL; a string at b->name
size_t passes_on(const struct box *b) { return size_of(b); }
static int either(const int *first, const int *second) {
  return first ? *first : *second;
}
// proved: p != NULL
int hands_through(const int *p) { return either(p, NULL); }
// found: a null pointer is used
int has_asked(const int *p) { return p ? 0 : either(p, NULL); }
