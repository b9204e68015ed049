// A precondition keeps the premises and disjuncts without which it would reject correct calls.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <string.h>
// proved: s != NULL if n != 0; a string at s || n <= the number of elements at s
int is_number(const char *s, size_t n) { for (size_t i = 0; i < n; i++) if (s[i] < '0' || s[i] > '9') return 0; return 1; }
// proved: all != NULL if bits == 4 || bits == 8; 256 or more elements at all if bits == 8; 16 or more elements at all if bits == 4
void shades(char *all, int bits) {
  const int count = bits == 4 ? 16 : bits == 8 ? 256 : 0;
  for (int i = 0; i < count; i++) all[i] = i;
}
// proved: row != NULL if size != 0; 4 * ((size - 1) >> 2) + 1 < the number of elements at row
void each_fourth(char *row, unsigned short size) { for (int i = 0; i < size; i += 4, row += 4) row[1] = 0; }
// proved: a != NULL if (m < n && m != 0) || (m == n && n != 0); m <= the number of elements at a if m < n; b != NULL if (m < n && m != 0) || (m == n && n != 0); m <= the number of elements at b if m < n; n <= the number of elements at a if m == n; n <= the number of elements at b if m == n
int order(const char *a, size_t m, const char *b, size_t n) { return m == n ? memcmp(a, b, n) : m < n ? memcmp(a, b, m) : 1; }

// Nothing is assumed about a pointer that another member of its union declares with a larger pointee.
struct large { char all[100]; };
union either { struct large *large; char *text; };
// proved: u != NULL; u->large != NULL; 11 or more bytes at u->large
int eleventh(union either *u) { return u->text[10]; }
typedef struct { int kind, *bytes; } data_frame;
typedef struct { int kind, *names; } header_frame, *header_pointer;
union frame { data_frame data; header_frame header; };
// proved: f != NULL; f->header.names != NULL
int first_name(union frame *f) { return *f->header.names; }
typedef struct { long width, height; } image, *image_pointer;
// proved: p != NULL; a image at p
long height(void *p) { image_pointer i = p; return i->height; }

// proved: t != NULL if n > 0; at < the number of elements at t; size <= the number of elements at t; size != 0
int probes(int *t, unsigned size, unsigned at, int n) { for (int d = 0; d < n; d++, at = (at + 1) & (size - 1)) if (t[at]) return 1; return 0; }
// wrong
int probes_too_far(int n) { int t[8] = {0}; unsigned at = 0; for (int d = 0; d < n; d++, at = (at + 1) & 15) if (t[at]) return 1; return 0; }
// proved
void only_mentioned(void) { int result; (void)result; }
// wrong
int mentioned_and_used(void) { int result; (void)result; return result; }

static int count_up_to(const char *s, int most) { int n = 0; while (n < most && s[n]) n++; return n; }
// proved: i >= 0; i < 3
int in_table(int i) { static const char names[3][4] = {"Jan", "Feb", "Mar"}; return count_up_to(names[i], 20); }
// wrong
int table_without_end(int i) { static const char names[3][4] = {"Jan", "Feb", "Marc"}; return count_up_to(names[i == 1 ? 2 : 0], 20); }

// A premise about one element or node does not apply to another, even if both are printed as `i` or `p`.
struct node { struct node *next; int on, *value; };
// proved: a != NULL if n > 0; n <= the number of elements at a; a[i].value != NULL if n > 0 && a[i].on == 1 for each i
int same_element(struct node *a, int n) { int s = 0; for (int i = 0; i < n; i++) if (a[i].on == 1) s ^= *a[i].value; return s; }
// proved: a != NULL if n > 0; n < the number of elements at a; a[i].value != NULL if n > 0 for each i
int next_element(struct node *a, int n) { int s = 0; for (int i = 0; i < n; i++) if (a[i].on == 1) s ^= *a[i + 1].value; return s; }
// proved: a != NULL if n > 0; n <= the number of elements at a; a[i].value != NULL if n > 0 for each i
int all_elements(struct node *a, int n) { int s = 0; for (int i = 0; i < n; i++) if (a[i].on == 1) for (int j = 0; j < n; j++) s ^= *a[j].value; return s; }
// proved: an end of the list a, a->next, ...; p->value != NULL for each p; an end of the list b, b->next, ...
int other_list(struct node *a, struct node *b) {
  int s = 0;
  struct node *p;
  for (p = a; p && p->on != 1; p = p->next) {}
  if (p) for (p = b; p; p = p->next) s ^= *p->value;
  return s;
}

// The iteration count depends on the caller, even though the first iterations involve only constants.
struct ring { int *all; size_t mask, length; };
// open
int *grown(struct ring *r, size_t least) {
  size_t size = 1;
  if (r->mask + 1 >= least) return NULL;
  while (size < least) size <<= 1;
  int *all = __builtin_malloc(size * sizeof *all);
  for (size_t i = 0; i < r->length; i++) all[i] = r->all[i & r->mask];
  return all;
}
