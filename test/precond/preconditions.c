// An error that only some arguments cause gives a precondition, as weak as possible while still readable.
// RUN: %python %S/Inputs/expect.py %transver %s %t
#include <assert.h>
#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

// proved: people != 0
int share(int cake, unsigned people) { return cake / people; }
// proved: i >= 0; i < 12
int month(int i) { static const int days[12] = {31, 28}; return days[i]; }
// proved: a + b >= INT_MIN; a + b <= INT_MAX
int sum(int a, int b) { return a + b; }
// proved: n >= 0; n < 31
int bit(int n) { return 1 << n; }
// proved: flag >= 0; out != NULL if flag != 0
void optional(int *out, int flag) { assert(flag >= 0); if (flag) *out = 1; }
// proved: s != NULL if len != 0; len <= the number of elements at s; buf != NULL if len != 0; len <= the number of elements at buf
void copy(char *restrict buf, const char *s, size_t len) { memcpy(buf, s, len); }

// proved: values != NULL if n > 0; n <= the number of elements at values; n != 0
unsigned average(const unsigned *values, int n) { unsigned sum = 0; for (int i = 0; i < n; i++) sum += values[i]; return sum / n; }
// proved: p != NULL if p != end; end - p <= the number of elements at p; p <= end
void clear(int *p, int *end) { while (p != end) *p++ = 0; }
// proved: s != NULL if n != 0; n <= the number of elements at s; d != NULL if n != 0; n <= the number of elements at d
void down(char *d, const char *s, unsigned n) { while (n--) *d++ = *s++; }
// proved: a != NULL if n > 0; n <= the number of elements at a
int search(const int *a, int n, int key) {
  int low = 0, high = n;
  while (low < high) {
    int middle = low + (high - low) / 2;
    if (a[middle] == key) return middle;
    if (a[middle] < key) low = middle + 1; else high = middle;
  }
  return -1;
}
// proved: a != NULL if n >= 2; n <= the number of elements at a
void sort(int *a, size_t n) {
  for (size_t i = 1; i < n; i++) {
    int x = a[i];
    size_t j = i;
    for (; j > 0 && a[j - 1] > x; j--) a[j] = a[j - 1];
    a[j] = x;
  }
}
static void count_up(int *p, int n) { for (int i = 0; i < n; i++) p[i] = i; }
// proved
int filled(void) { int a[80]; count_up(a, 80); return a[79]; }

// proved: s != NULL; a string at s
void upper(char *s) { for (; *s; s++) *s = toupper((unsigned char)*s); }
// proved: s != NULL; a string at s
size_t digits(const char *s) { size_t n = 0; while (s[n] >= '0' && s[n] <= '9') n++; return n; }
// proved: a != NULL; a string at a; b != NULL; a string at b
char *concatenate(const char *a, const char *b) {
  size_t x = strlen(a), y = strlen(b);
  char *both = malloc(x + y + 1);
  memcpy(both, a, x);
  memcpy(both + x, b, y + 1);
  printf("%s\n", both);
  return both;
}
// proved: text != NULL; a string at text
int number(const char *text) { int n; return sscanf(text, "%d", &n) == 1 ? n : 0; }
// proved: format != NULL; a string at format; arguments that fit format
void say(const char *format, ...) { va_list list; va_start(list, format); vfprintf(stderr, format, list); va_end(list); }
// proved: name != NULL; a string at name
void greet(const char *name) { say("hello, %s", name); }

struct node { struct node *next; char *name; };
// proved: l->name != NULL for each l; a string at l->name for each l; name != NULL; a string at name; an end of the list l, l->next, ...
struct node *find(struct node *l, const char *name) { for (; l; l = l->next) if (!strcmp(l->name, name)) return l; return 0; }
// proved: a block of malloc() at l for each l; an end of the list l, l->next, ...; another l in each iteration
void destroy(struct node *l) { while (l) { struct node *next = l->next; free(l); l = next; } }
// proved: name != NULL; a string at name
struct node *push(struct node *l, const char *name) { struct node *n = malloc(sizeof *n); n->name = strdup(name); n->next = l; return n; }

static int ticks;
// proved: count apart from ticks
int reset(int *count) { ticks = 3; if (count) *count = 0; return 12 / ticks; }
// proved: ::ticks != 0
unsigned rate(unsigned ticks) { extern unsigned per_tick(unsigned); return per_tick(ticks); }
unsigned per_tick(unsigned n) { return n / ticks; }
// proved: table[(uint8_t)c] != 0
unsigned by_table(int c) { extern unsigned table[256]; return 1 / table[(unsigned char)c]; }
unsigned table[256];
// proved: a % (INT_MAX - 18) != 0
int rest(int a) { return 1 / (a % 2147483629); }
// proved: length != INT_MIN
unsigned reverse(unsigned code, int length) {
  unsigned r = 0;
  do
    r = r << 1 | (code & 1), code >>= 1;
  while (--length > 0);
  return r;
}
// proved: p != NULL if n == 2 || n == 3; 2 or more elements at p if n == 2 || n == 3; 3 or more elements at p if (n == 2 || n == 3) && n >= 3
int few(const char *p, unsigned long n) {
  int v = 0;
  if (n != 2 && n != 3)
    return 0;
  for (unsigned long i = 0; i < n; i++)
    v = v * 64 + (p[i] & 63);
  return v;
}
// proved: kind != NULL if n > 0; n <= the number of elements at kind; kind[i] == 1 || kind[i] == 2 if n > 0 for each i
int kinds(const int *kind, int n) {
  int s = 0;
  for (int i = 0; i < n; i++)
    switch (kind[i]) {
    case 1:
      s = 1;
      break;
    case 2:
      break;
    default:
      assert(0);
    }
  return s;
}

// open: 'depth' is recursive
int depth(int n) { return n > 0 ? depth(n - 1) : 0; }
// open: possible violation: a signed integer overflows
int total(const int *a, int n) { int sum = 0; for (int i = 0; i < n; i++) sum += a[i]; return sum; }
struct stack {
  int *start, *top, *end;
};
// proved: s != NULL; a block of malloc() at s->start if s->top == s->end; s->end != s->start if s->top == s->end; s->top != NULL if s->top != s->end
int stack_up(struct stack *s, int x) {
  if (s->top == s->end) {
    const size_t count = s->end - s->start;
    int *more = realloc(s->start, count ? 2 * count * sizeof x : 1);
    if (!more)
      return 0;
    s->start = more, s->top = more + count, s->end = more + 2 * count;
  }
  return *s->top++ = x, 1;
}
// proved: key != NULL if n >= 3; table != NULL; 8 or more elements at table; 2 * ((n - 1) >> 1) <= the number of elements at key
unsigned mix(const unsigned char *key, size_t n, const unsigned *table) {
  unsigned a = 1, b = 2;
  for (; n > 2; n -= 2, key += 2) {
    a += key[0], b += key[1];
    a -= b, a ^= b << 4 | b >> 28, b += a, b ^= a << 6 | a >> 26, a -= b,
        a ^= b << 8 | b >> 24;
  }
  return table[a & 7];
}
