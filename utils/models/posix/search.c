/* SPDX-License-Identifier: Apache-2.0 */
/* <search.h> */
#include "models.h"
#include <search.h>
#include <stdlib.h>

/* Linear search. */
static void *find(const void *key, const void *base, size_t count, size_t size,
                  int (*compare)(const void *, const void *)) {
  for (size_t i = 0; i < count; i++)
    if (compare(key, (const char *)base + i * size) == 0)
      return (char *)base + i * size;
  return 0;
}
void *lfind(const void *key, const void *base, size_t *count, size_t size,
            int (*compare)(const void *, const void *)) {
  return find(key, base, *count, size, compare);
}
void *lsearch(const void *key, void *base, size_t *count, size_t size,
              int (*compare)(const void *, const void *)) {
  char *found = find(key, base, *count, size, compare);
  if (found)
    return found;
  found = (char *)base + (*count)++ * size;
  for (size_t i = 0; i < size; i++)
    found[i] = ((const char *)key)[i];
  return found;
}

/* Doubly linked lists. */
struct link {
  struct link *next, *last;
};
void insque(void *element, void *previous) {
  struct link *e = element, *b = previous;
  e->last = b;
  e->next = b ? b->next : 0;
  if (b) {
    if (b->next)
      b->next->last = e;
    b->next = e;
  }
}
void remque(void *element) {
  struct link *e = element;
  if (e->next)
    e->next->last = e->last;
  if (e->last)
    e->last->next = e->next;
}

/* Binary search trees. They are not balanced, so twalk() may report other depths than glibc. */
struct node {
  const void *key;
  struct node *low, *high;
};
static struct node **place(const void *key, struct node **at,
                           int (*compare)(const void *, const void *)) {
  while (*at) {
    const int order = compare(key, (*at)->key);
    if (order == 0)
      break;
    at = order < 0 ? &(*at)->low : &(*at)->high;
  }
  return at;
}
void *tfind(const void *key, void *const *root, int (*compare)(const void *, const void *)) {
  return root ? *place(key, (struct node **)root, compare) : 0;
}
void *tsearch(const void *key, void **root, int (*compare)(const void *, const void *)) {
  if (!root)
    return 0;
  struct node **at = place(key, (struct node **)root, compare);
  if (!*at) {
    BEYOND(*root && (((struct node *)*root)->low || ((struct node *)*root)->high),
           the_balancing_of_search_trees);
    struct node *new = malloc(sizeof *new);
    if (!new)
      return 0;
    *new = (struct node){key, 0, 0};
    *at = new;
  }
  return *at;
}
void *tdelete(const void *__restrict key, void **__restrict root,
              int (*compare)(const void *, const void *)) {
  if (!root || !*root)
    return 0;
  struct node *above = *root, **at = (struct node **)root;
  while (*at) {
    const int order = compare(key, (*at)->key);
    if (order == 0)
      break;
    above = *at;
    at = order < 0 ? &above->low : &above->high;
  }
  struct node *gone = *at;
  if (!gone)
    return 0;
  if (gone->low && gone->high) { /* replace the key by its successor */
    struct node **next = &gone->high;
    while ((*next)->low)
      next = &(*next)->low;
    struct node *moved = *next;
    gone->key = moved->key;
    *next = moved->high;
    gone = moved;
  } else {
    *at = gone->low ? gone->low : gone->high;
  }
  if (above == gone)
    above = *root;
  free(gone);
  return above;
}
static void walk(const struct node *n, void (*call)(const void *, VISIT, int), int depth) {
  if (!n->low && !n->high) {
    call(n, leaf, depth);
    return;
  }
  call(n, preorder, depth);
  if (n->low)
    walk(n->low, call, depth + 1);
  call(n, postorder, depth);
  if (n->high)
    walk(n->high, call, depth + 1);
  call(n, endorder, depth);
}
void twalk(const void *root, void (*call)(const void *, VISIT, int)) {
  if (root && call)
    walk(root, call, 0);
}
static void destroy(struct node *n, void (*release)(void *)) {
  if (!n)
    return;
  destroy(n->low, release);
  destroy(n->high, release);
  release((void *)n->key);
  free(n);
}
void tdestroy(void *root, void (*release)(void *)) { destroy(root, release); }

/* The global hash table, modeled as an array. */
static ENTRY *entries;
static size_t capacity, used;
int hcreate(size_t size) {
  if (entries || __VERIFIER_nondet_bool())
    return 0;
  entries = calloc(size + 1, sizeof *entries);
  capacity = size;
  used = 0;
  return entries != 0;
}
void hdestroy(void) {
  free(entries);
  entries = 0;
}
ENTRY *hsearch(ENTRY item, ACTION action) {
  (void)*entries, READS_STRING(item.key);
  BEYOND(action == ENTER && used == capacity, more_hash_table_entries_than_requested);
  for (size_t i = 0; i < used; i++) {
    const char *a = entries[i].key, *b = item.key;
    while (*a && *a == *b)
      a++, b++;
    if (*a == *b)
      return &entries[i];
  }
  if (action == FIND || used == capacity) {
    errno = action == FIND ? ESRCH : ENOMEM;
    return 0;
  }
  entries[used] = item;
  return &entries[used++];
}
