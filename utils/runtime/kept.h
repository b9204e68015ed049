/* What a run releases stays, where a monitor knows blocks by their addresses.
 *
 * The C library allocates blocks that no monitor sees (scandir, getaddrinfo). One of them may be where a
 * block was that the program has released, and would be taken for that one. So `free` and `realloc` are
 * these here in programs that are run for such a monitor (-Dfree=transver_free), and nothing is where
 * something else was. Runs are short.
 *
 * Who looks for a state that recurs wants them released, since then their addresses recur.
 */
#ifndef TRANSVER_KEPT_H
#define TRANSVER_KEPT_H

#undef free
#undef realloc
#undef scandir
#include <dirent.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>

/* The program may have functions of these names of its own, and a library is not to export them. */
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

/* (MemorySanitizer forgets that an empty folder has a list, too.) */
KEEPS int transver_scandir(const char *name, struct dirent ***list, int (*keeps)(const struct dirent *),
                           int (*compares)(const struct dirent **, const struct dirent **)) {
  *list = 0;
  return scandir(name, list, keeps, compares);
}

#endif
