/* SPDX-License-Identifier: Apache-2.0 */
/* Prevents the reuse of freed addresses, for monitors that identify allocations by address.
 *
 * The C library makes allocations that no monitor sees (scandir, getaddrinfo). If one reused the
 * address of a freed allocation, the monitor would report a false use after free. Programs are
 * therefore compiled with -Dfree=transver_free, and likewise for realloc(), and memory is never
 * released. Executions are short enough for that.
 *
 * The search for a hang sets are_released, because it needs addresses to repeat. */
#ifndef TRANSVER_NO_REUSE_H
#define TRANSVER_NO_REUSE_H

#undef free
#undef realloc
#undef scandir
#include <dirent.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>

/* Weak because the program may define these itself; hidden so that libraries do not export them. */
#define KEEPS __attribute__((weak, visibility("hidden")))

static int are_released;

KEEPS void transver_free(void *block) {
  if (are_released)
    free(block);
}
KEEPS void *transver_realloc(void *block, size_t size) {
  if (are_released)
    return realloc(block, size);
  const size_t old_size = block ? malloc_usable_size(block) : 0;
  void *new_block = size || !block ? malloc(size) : 0;
  if (new_block)
    memcpy(new_block, block, old_size < size ? old_size : size);
  return new_block;
}

/* MemorySanitizer does not mark *LIST as initialized if the directory is empty. */
KEEPS int transver_scandir(const char *name, struct dirent ***list,
                           int (*keeps)(const struct dirent *),
                           int (*compares)(const struct dirent **, const struct dirent **)) {
  *list = 0;
  return scandir(name, list, keeps, compares);
}

#endif
