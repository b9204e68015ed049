// Counters and buffers that grow are no progress. That is an error if they cannot end the loop, and a warning otherwise.
// SLOW: a warning comes only after most of a second.
// RUN: for level in -O0 -O2; do %monitored -g $level %s -o %t && %python %S/Inputs/ways.py %s %t || exit; done
// RUN: %monitored -g -O1 -fsanitize=address,fuzzer-no-link %s -o %t && %python %S/Inputs/ways.py %s %t counter vector list
#include "Inputs/ways.h"
#include <assert.h>

#define STUCK for (int at = 0; at < 60; at += packet[at])
struct text { char *bytes; size_t size, capacity; };
OPAQUE int append(struct text *t, const char *bytes, size_t size) {
  if (t->size + size >= t->capacity) {
    size_t capacity = t->capacity ? t->capacity : 16;
    while (capacity <= t->size + size)
      capacity *= 2;
    char *larger = realloc(t->bytes, capacity);
    if (!larger && capacity)
      return 0;
    t->bytes = larger, t->capacity = capacity;
  }
  memcpy(t->bytes + t->size, bytes, size);
  t->bytes[t->size += size] = 0;
  return 1;
}
struct node { struct node *next; char *name; };
struct reader { long at, records, lines; unsigned checksum; };
OPAQUE void advance(struct reader *r) {
  r->at += packet[r->at], r->records++, r->lines += 2;
  r->checksum = r->checksum * 31 + r->records;
}

CASE(counter) {
  for (struct reader r = {0}; r.at < 60;) // error: at stays 12.*records grows by 1
    advance(&r);
}
CASE(printed_counter) {
  unsigned count = 0;
  STUCK // error
    printf("%u\n", count++);
}
CASE(vector) {
  struct text t = {0};
  STUCK // error: t.size grows by 3
    if (!append(&t, "a", 1) || !append(&t, "bc", 2))
      return;
}
CASE(formatted_counter) {
  struct text t = {0};
  char name[20];
  int count = 0;
  STUCK // error
    snprintf(name, sizeof name, "%d", count++), append(&t, name, strlen(name));
}
OPAQUE void log_line(const char *format, ...) {
  char line[80];
  __builtin_va_list values;
  __builtin_va_start(values, format);
  vsnprintf(line, sizeof line, format, values);
  fputs(line, stdout);
}
CASE(logged_counter) {
  int count = 0;
  STUCK // error
    log_line("record %d\n", count++);
}
CASE(beyond_the_end) {
  FILE *file = tmpfile();
  for (char kind = 0; kind != 'E'; fseek(file, 10, SEEK_CUR)) // warning
    keep(fread(&kind, 1, 1, file));
}
CASE(grows_by_copying) {
  static struct text t;
  STUCK { // error
    if (t.size == t.capacity) {
      char *larger = memcpy(malloc(2 * t.capacity + 8), t.bytes, t.capacity);
      free(t.bytes);
      t.bytes = (char *)keep((long)larger), t.capacity = 2 * t.capacity + 8;
    }
    t.bytes[t.size++] = keep(1);
  }
}
CASE(exact_size) {
  int *items = 0, count = 0;
  STUCK // error
    items = realloc(items, ++count * sizeof *items), items[count - 1] = at;
  keep((long)items);
}
CASE(list) {
  struct node *first = 0, *last = 0;
  STUCK { // error: the heap grows
    struct node *n = calloc(1, sizeof *n);
    if (!n || !(n->name = strdup("a")))
      return;
    last = *(last ? &last->next : &first) = n;
  }
  keep((long)first);
}
CASE(size_limit) {
  struct text t = {0};
  STUCK // warning: t.size grows by 1
    if (t.size > INT32_MAX || !append(&t, "a", 1))
      return;
}
CASE(passed_bound) {
  for (long block = 0; keep(block++) != -1;) // warning: block grows by 1
    ;
}
CASE(walks_to_the_end) {
  struct node first = {0};
  STUCK { // error
    struct node *n = &first;
    while (n->next)
      n = n->next;
    n->next = calloc(1, sizeof *n);
  }
  keep((long)&first);
}
CASE(asserted_size) {
  struct text t = {0};
  STUCK // error: a failed assertion or abort\(\) is no way out
    assert(append(&t, "a", 1) && t.size < INT32_MAX);
}
// Each element has a reference count, so enlarging the array writes through all of them.
struct array { size_t count, capacity; long **items; };
OPAQUE void push(struct array *a, long *owners) {
  if (a->count == a->capacity) {
    long **larger = malloc((a->capacity = 2 * a->capacity + 8) * sizeof *larger);
    for (size_t i = 0; i < a->count; i++)
      ++*(larger[i] = a->items[i]), keep(--*a->items[i]);
    free(a->items), a->items = larger;
  }
  a->items[a->count++] = owners;
  for (volatile int slow = 0; slow < 50; slow++);
}
CASE(counted_elements) {
  struct array a = {0};
  long owners = 0;
  STUCK // error: the elements of its growing buffers
    push(&a, &owners);
}
CASE(fills_the_array) {
  struct array a = {0};
  long owners = 0;
  while (keep(a.count) < 12000000)
    push(&a, &owners);
}
CASE(narrow_counter) {
  for (uint32_t i = 0; i < (uint64_t)one << 33; i++) // error: a counter of 32 bits cannot reach 8589934592
    keep(i);
}
CASE(counter_just_fits) {
  for (uint32_t i = 4000000000u; i < (uint64_t)one * UINT32_MAX; i++)
    keep(i);
}
