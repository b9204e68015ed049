/* SPDX-License-Identifier: Apache-2.0 */
#include "heap.h"
#include "execution.h"
#include "program.h"
#include <string.h>
#include <sys/mman.h>

void *__libc_malloc(size_t size);
void *__libc_realloc(void *block, size_t size);
void __libc_free(void *block);

enum { ARENA_ORDER = 28, ARENA_SIZE = 1 << ARENA_ORDER };

/* Precedes a block of 2^order bytes. */
static struct __attribute__((aligned(16))) block_header {
  struct block_header *next;
  unsigned order;
} *free_lists[ARENA_ORDER + 1];
static char *arena, *arena_top;

static struct block_header *header_of(void *block) {
  return (char *)block > arena && (char *)block < arena_top ? (struct block_header *)block - 1 : 0;
}

static void *heap_malloc(size_t size) {
  if (!arena || tv_execution.is_running)
    return __libc_malloc(size);
  unsigned order = 4;
  while (order < ARENA_ORDER && 1u << order < size)
    order++;
  struct block_header *header = free_lists[order];
  if (header) {
    free_lists[order] = header->next;
    return header + 1;
  }
  size = sizeof *header + (1u << order);
  if (size > (size_t)(arena + ARENA_SIZE - arena_top))
    return 0;
  header = (struct block_header *)arena_top;
  header->order = order;
  arena_top += size;
  return header + 1;
}
static void heap_free(void *block) {
  struct block_header *header = header_of(block);
  if (!header) {
    __libc_free(block);
    return;
  }
  header->next = free_lists[header->order];
  free_lists[header->order] = header;
}
static void *heap_realloc(void *block, size_t size) {
  const struct block_header *header = header_of(block);
  if (!header)
    return block ? __libc_realloc(block, size) : heap_malloc(size);
  void *moved = heap_malloc(size);
  if (moved) {
    memcpy(moved, block, size < 1u << header->order ? size : 1u << header->order);
    heap_free(block);
  }
  return moved;
}
API void *malloc(size_t) __attribute__((alias("heap_malloc")));
API void *realloc(void *, size_t) __attribute__((alias("heap_realloc")));
API void free(void *) __attribute__((alias("heap_free")));

static int separate_heaps(void) {
  void *volatile linked[] = {malloc, realloc, free};
  if (linked[0] != heap_malloc || linked[1] != heap_realloc || linked[2] != heap_free)
    return 0; /* the program has its own allocator */
  char *memory = mmap(0, ARENA_SIZE, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory != MAP_FAILED)
    arena = arena_top = memory;
  return arena != 0;
}

const struct heap tv_arena_heap = {.separate = separate_heaps};
