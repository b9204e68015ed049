/* SPDX-License-Identifier: Apache-2.0 */
#include "heap.h"
#include "../core/reset.h"
#include "execution.h"
#include "program.h"
#include <malloc.h>
#include <string.h>
#include <sys/mman.h>

int __sanitizer_get_ownership(const volatile void *block);
int __sanitizer_install_malloc_and_free_hooks(void (*)(const volatile void *, size_t),
                                              void (*)(const volatile void *));
void *__real_malloc(size_t size);
void *__real_calloc(size_t count, size_t size);
void *__real_realloc(void *block, size_t size);
void __real_free(void *block);

enum { MAX_BLOCKS = 1 << 20, MAX_LARGE_BLOCKS = 256, LARGE_SIZE = 8 << 20 };

static void *blocks[MAX_BLOCKS];
static unsigned block_count;

static void on_malloc(const volatile void *block, size_t size) {
  (void)size;
  if (!tv_execution.is_running)
    return;
  tv_execution.has_allocated = 1;
  blocks[block_count++] = (void *)block;
  if (block_count == MAX_BLOCKS || tv_execution.is_overdue)
    tv_abandon_execution();
}
static void on_free(const volatile void *block) { (void)block; }

/* A sanitizer takes time and memory in proportion to the size of a block, which the input often
 * determines. Large blocks therefore bypass it (-Wl,--wrap); the instrumentation still checks
 * them. */
static struct {
  void *at;
  size_t size;
} large_blocks[MAX_LARGE_BLOCKS];
static unsigned large_count;

static size_t size_if_large(const void *block) {
  for (unsigned i = 0; i < large_count; i++)
    if (large_blocks[i].at == block)
      return large_blocks[i].size;
  return 0;
}
static int is_large(size_t size) { return tv_execution.is_running && size >= LARGE_SIZE; }

API void *__wrap_malloc(size_t size) {
  if (!is_large(size))
    return __real_malloc(size);
  if (large_count == MAX_LARGE_BLOCKS)
    tv_abandon_execution();
  void *block = mmap(0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (block == MAP_FAILED && tv_fuzzed.assumes_memory)
    tv_abandon_execution();
  if (block == MAP_FAILED)
    return 0;
  large_blocks[large_count].size = size;
  return large_blocks[large_count++].at = block;
}
API void *__wrap_calloc(size_t count, size_t size) {
  size_t total;
  return !__builtin_mul_overflow(count, size, &total) && is_large(total)
             ? __wrap_malloc(total)
             : __real_calloc(count, size);
}
API void __wrap_free(void *block) {
  if (!size_if_large(block))
    __real_free(block);
}
API void *__wrap_realloc(void *block, size_t size) {
  size_t old_size = size_if_large(block);
  if (!old_size && !is_large(size))
    return __real_realloc(block, size);
  if (!old_size && __sanitizer_get_ownership(block))
    old_size = malloc_usable_size(block);
  void *moved = __wrap_malloc(size);
  if (moved) {
    memcpy(moved, block, old_size < size ? old_size : size);
    __wrap_free(block);
  }
  return moved;
}

static void free_blocks(void) {
  for (; block_count; block_count--)
    if (__sanitizer_get_ownership(blocks[block_count - 1]))
      __real_free(blocks[block_count - 1]);
  for (; large_count; large_count--)
    munmap(large_blocks[large_count - 1].at, large_blocks[large_count - 1].size);
}

static int points_to_heap(struct tv_section s) {
  for (void *const *word = (void *const *)s.begin; word && (char *)(word + 1) <= s.end; word++)
    if (*word && __sanitizer_get_ownership(*word))
      return 1;
  return 0;
}

static int separate_heaps(void) {
  return !points_to_heap(tv_sections[0]) && !points_to_heap(tv_sections[1]) &&
         __sanitizer_install_malloc_and_free_hooks(on_malloc, on_free);
}

const struct heap tv_sanitizer_heap = {.separate = separate_heaps, .reset = free_blocks};
