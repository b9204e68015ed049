/* SPDX-License-Identifier: Apache-2.0 */
/* The heap of one execution. Replacements for malloc() and its siblings record each block, so that
 * ownership can be decided by reachability, as in a conservative garbage collector. */
#include "harness-api.h"
#include <errno.h>

/* Hooks for the supervisor of `transver check`. */
#ifndef TV_SUPERVISED
#define TV_TRACE(...) ((void)0)
#define TV_ALLOCATION_SITE() \
  (uintptr_t)__builtin_frame_address(0) /* Sanitizers need the frame pointer. */
#define TV_ON_LIMIT(is_one_block) ((void)0)
#define TV_ON_UNKNOWN_FREE(pointer) ((void)0)
#define TV_ON_LEAVE() ((void)0)
#define TV_TEMPORARY_FILE tmpfile
#define TV_MAY_RUN(step) 1
#endif

enum { TV_MAX_BLOCKS = 1 << 18, TV_MAX_BLOCK_SIZE = 32 << 20, TV_MAX_HEAP_SIZE = 256 << 20 };
enum tv_origin { TV_BY_LIBRARY, TV_BY_SYSTEM, TV_BY_HARNESS };

/* The live blocks form a treap that is ordered by address. Index 0 means no block. */
static struct tv_block {
  uintptr_t begin, site;
  size_t size;
  unsigned left, right, mark, next_to_scan;
  unsigned char is_live, origin, is_root, is_data, is_guessed, is_stream;
} tv_blocks[TV_MAX_BLOCKS];
static unsigned tv_block_count, tv_tree, tv_epoch;
static size_t tv_heap_size;

/* The allocation that fails in the current call (TV_FAILURE). */
static struct {
  unsigned site, remaining, site_count;
  uintptr_t sites[255];
} tv_failure;
static unsigned tv_allocation_count, tv_has_refused; /* Since tv_enter(). */
static __thread volatile int tv_in_execution, tv_in_call, tv_in_allocator;

static unsigned tv_priority(unsigned block) {
  block *= 0x9e3779b1u;
  return (block ^ block >> 15) * 0x85ebca6bu;
}

static unsigned *tv_child_towards(unsigned block, uintptr_t address) {
  return address < tv_blocks[block].begin ? &tv_blocks[block].left : &tv_blocks[block].right;
}

static void tv_insert_block(unsigned block) {
  struct tv_block *b = &tv_blocks[block];
  unsigned *link = &tv_tree, *below = &b->left, *above = &b->right;
  while (*link && tv_priority(*link) > tv_priority(block))
    link = tv_child_towards(*link, b->begin);
  for (unsigned rest = *link; rest;) {
    unsigned **side = tv_blocks[rest].begin < b->begin ? &below : &above;
    **side = rest;
    *side = tv_child_towards(rest, b->begin);
    rest = **side;
  }
  *below = *above = 0;
  *link = block;
}

/* Returns 0 if no block starts at POINTER. */
static int tv_remove_block(void *pointer) {
  unsigned *link = &tv_tree;
  while (*link && tv_blocks[*link].begin != (uintptr_t)pointer)
    link = tv_child_towards(*link, (uintptr_t)pointer);
  if (!*link)
    return 0;
  struct tv_block *b = &tv_blocks[*link];
  b->is_live = 0;
  tv_heap_size -= b->size;
  while (b->left && b->right) {
    unsigned *side = tv_priority(b->left) > tv_priority(b->right) ? &b->left : &b->right;
    *link = *side;
    link = tv_child_towards(*side, b->begin);
    *side = *link;
  }
  *link = b->left | b->right;
  return 1;
}

/* Returns the live block that ADDRESS points into or just past. */
static unsigned tv_block_at(uintptr_t address) {
  unsigned block = address < 4096 ? 0 : tv_tree;
  while (block && address - tv_blocks[block].begin > tv_blocks[block].size)
    block = *tv_child_towards(block, address);
  return block;
}

static void *tv_track(void *pointer, size_t size, enum tv_origin origin, uintptr_t site) {
  if (!pointer || tv_block_count + 1 == TV_MAX_BLOCKS)
    return pointer;
  tv_remove_block(pointer); /* Another thread may have freed it. */
  tv_blocks[++tv_block_count] = (struct tv_block){
      .begin = (uintptr_t)pointer, .site = site, .size = size, .is_live = 1, .origin = origin};
  tv_heap_size += size;
  tv_insert_block(tv_block_count);
  return pointer;
}

/* Marks the blocks that are reachable from the words in [BEGIN, BEGIN + SIZE) with tv_epoch.
 * Returns 1 if one of them, other than plain data, had the mark of the previous epoch. */
static int tv_mark(uintptr_t begin, size_t size) {
  int is_shared = 0;
  for (unsigned pending = 0;; pending = tv_blocks[pending].next_to_scan) {
    for (size_t i = 0; i < size / sizeof begin; i++) {
      const unsigned target = tv_block_at(((const uintptr_t *)begin)[i]);
      struct tv_block *b = &tv_blocks[target];
      if (!target || b->mark == tv_epoch)
        continue;
      is_shared |= b->mark == tv_epoch - 1 && !b->is_data;
      b->mark = tv_epoch;
      b->next_to_scan = pending;
      pending = target;
    }
    if (!pending)
      return is_shared;
    begin = tv_blocks[pending].begin;
    size = tv_blocks[pending].size;
  }
}

static int tv_mark_block(unsigned block) {
  return tv_blocks[block].is_live && tv_mark((uintptr_t)&tv_blocks[block].begin, sizeof(uintptr_t));
}

static int tv_reaches(unsigned from, unsigned to) {
  tv_epoch++;
  tv_mark_block(from);
  return to && tv_blocks[to].mark == tv_epoch;
}

static int tv_share_memory(unsigned a, unsigned b) {
  tv_epoch++;
  tv_mark_block(a);
  tv_epoch++;
  return tv_mark_block(b);
}

/* Marks everything that the harness has allocated or received. */
static void tv_mark_roots(void) {
  tv_epoch++;
  for (unsigned block = 1; block <= tv_block_count; block++)
    if (tv_blocks[block].is_root || tv_blocks[block].origin == TV_BY_HARNESS)
      tv_mark_block(block);
}

static void tv_forget_blocks(void) {
  /* A stale address would hide a leak from LeakSanitizer. */
  for (; tv_block_count; tv_block_count--)
    tv_blocks[tv_block_count].begin = 0;
  tv_heap_size = tv_tree = tv_epoch = 0;
}

/* The next allocator is a sanitizer's, or else that of the GNU C library. */
#define TV_DECLARE_NEXT(type, name, parameters)               \
  __attribute__((weak)) type __interceptor_##name parameters; \
  __attribute__((weak)) type __libc_##name parameters
#define TV_NEXT(name) (__interceptor_##name ? __interceptor_##name : __libc_##name)
TV_DECLARE_NEXT(void *, malloc, (size_t));
TV_DECLARE_NEXT(void *, calloc, (size_t, size_t));
TV_DECLARE_NEXT(void *, realloc, (void *, size_t));
TV_DECLARE_NEXT(void *, memalign, (size_t, size_t));
TV_DECLARE_NEXT(void, free, (void *));

extern char __executable_start[], __etext[];

static enum tv_origin tv_origin_of(const char *caller) {
  return __executable_start <= caller && caller < __etext ? TV_BY_LIBRARY : TV_BY_SYSTEM;
}

static int tv_is_failing(uintptr_t site) {
  unsigned index = 0;
  while (index < tv_failure.site_count && tv_failure.sites[index] != site)
    index++;
  if (index == tv_failure.site_count && index < tv_failure.site)
    tv_failure.sites[tv_failure.site_count++] = site;
  return (!tv_failure.site || index + 1 == tv_failure.site) && !--tv_failure.remaining;
}

static int tv_refuses(size_t size, enum tv_origin origin, uintptr_t site) {
  const int is_counted = origin == TV_BY_LIBRARY && size, is_huge = size > TV_MAX_BLOCK_SIZE;
  tv_allocation_count += is_counted;
  /* Input that asks for gigabytes is the usual way to make an allocation fail. */
  if (is_counted && !tv_has_refused &&
      ((size >= 1 << 30 && tv_allocations_fail) || (tv_failure.remaining && tv_is_failing(site)))) {
    tv_has_refused = 1;
    TV_TRACE("failed %llx %u", (unsigned long long)site, tv_allocation_count);
  } else if (is_huge || tv_heap_size > TV_MAX_HEAP_SIZE || tv_block_count > TV_MAX_BLOCKS - 1024) {
    TV_ON_LIMIT(is_huge);
  } else {
    return 0;
  }
  errno = ENOMEM;
  return 1;
}

/* This is a macro because it needs the return address of the function that the library has called.
 */
#define TV_RETURN_ALLOCATION(size, allocation)                               \
  do {                                                                       \
    if (!tv_in_call)                                                         \
      return allocation;                                                     \
    const enum tv_origin origin = tv_origin_of(__builtin_return_address(0)); \
    if (tv_refuses(size, origin, TV_ALLOCATION_SITE()))                      \
      return NULL;                                                           \
    tv_in_allocator = 1;                                                     \
    void *result = tv_track(allocation, size, origin, TV_ALLOCATION_SITE()); \
    tv_in_allocator = 0;                                                     \
    return result;                                                           \
  } while (0)

static void *tv_untrack(void *pointer) {
  if (pointer && tv_in_execution && !tv_remove_block(pointer))
    TV_ON_UNKNOWN_FREE(pointer);
  return pointer;
}

static char *tv_copy_string(const char *text, size_t length) {
  char *copy = TV_NEXT(calloc)(1, length + 1);
  return copy ? memcpy(copy, text, length) : NULL;
}

void *malloc(size_t size) { TV_RETURN_ALLOCATION(size, TV_NEXT(malloc)(size)); }
void *realloc(void *old, size_t size) {
  TV_RETURN_ALLOCATION(size, TV_NEXT(realloc)(tv_untrack(old), size));
}
void *aligned_alloc(size_t alignment, size_t size) {
  TV_RETURN_ALLOCATION(size, TV_NEXT(memalign)(alignment, size));
}
void *calloc(size_t count, size_t size) {
  const size_t total = size && count > SIZE_MAX / size ? SIZE_MAX : count * size;
  TV_RETURN_ALLOCATION(total, TV_NEXT(calloc)(count, size));
}
char *strdup(const char *text) {
  const size_t length = strlen(text);
  TV_RETURN_ALLOCATION(length + 1, tv_copy_string(text, length));
}
char *strndup(const char *text, size_t most) {
  const size_t length = strnlen(text, most);
  TV_RETURN_ALLOCATION(length + 1, tv_copy_string(text, length));
}
void free(void *pointer) {
  tv_in_allocator = 1;
  TV_NEXT(free)(tv_untrack(pointer));
  tv_in_allocator = 0;
}
