/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/mman.h> */
#include "models.h"
#include <sys/mman.h>

#define WHOLE_PAGES(size) (((size) + 4095) & ~(size_t)4095)

/* The eight most recent mappings. */
static struct mapping {
  char *at;
  size_t size;
} mappings[8];
static unsigned mapping_count;

static void *mapped(size_t size, int flags) {
  BEYOND(flags & MAP_FIXED, mappings_at_a_fixed_address);
  BEYOND(flags & MAP_SHARED, memory_shared_between_processes);
  /* A file may end before the mapping does, and a write to it shows in the mapping. */
  BEYOND(!(flags & MAP_ANONYMOUS), mappings_of_files);
  char *new = WHOLE_PAGES(size) && !(flags & MAP_FIXED) && !__VERIFIER_nondet_bool()
                  ? __model_pages(WHOLE_PAGES(size))
                  : 0;
  if (!new)
    return (void *)(long)__model_fail(-1);
  if (!(flags & MAP_ANONYMOUS)) /* The file may go on to the end of the last page. */
    __model_bytes(new, WHOLE_PAGES(size));
  mappings[mapping_count++ % 8] = (struct mapping){new, WHOLE_PAGES(size)};
  return new;
}
/* Unmapping part of a mapping releases all of it for a verifier, and none of it in a native
 * execution. */
static void unmap(void *at, size_t size) {
  struct mapping *m = mappings, *its = 0;
  EIGHT_TIMES(if ((size_t)at - (size_t)m->at < m->size) its = m; m++;)
  BEYOND(its ? size > its->size - ((size_t)at - (size_t)its->at) : at && mapping_count <= 8,
         unmapping_other_memory);
#ifdef __MODEL_RUNS
  if (!its || its->at != at || WHOLE_PAGES(size) < its->size)
    return;
#endif
  if (its)
    __model_release(its->at), its->size = 0;
  else if (mapping_count > 8)
    __model_release(at);
}
void *mmap(void *wish, size_t size, int protection, int flags, int file, off_t offset) {
  return mapped(size, flags);
}
void *mmap64(void *wish, size_t size, int protection, int flags, int file, __off64_t offset) {
  return mapped(size, flags);
}
/* Keeps the old contents. Added bytes are arbitrary. */
void *mremap(void *old, size_t old_size, size_t size, int flags, ...) {
  BEYOND(flags != 1, resizing_a_mapping_in_place);
  char *new = mapped(size, MAP_ANONYMOUS);
  if (new == MAP_FAILED)
    return new;
  __model_bytes(new, WHOLE_PAGES(size));
  for (size_t i = 0; i < old_size && i < size; i++)
    new[i] = ((const char *)old)[i];
  if (flags == 1) /* MREMAP_MAYMOVE is the only flag */
    unmap(old, old_size);
  return new;
}
int munmap(void *block, size_t size) {
  return !size || __VERIFIER_nondet_bool() ? __model_fail(-1) : (unmap(block, size), 0);
}
STATUS(mprotect, void *block, size_t size, int protection)
STATUS(msync, void *block, size_t size, int flags)
int madvise(void *block, size_t size, int advice) {
  BEYOND(advice >= MADV_DONTNEED, discarding_pages);
  return __model_status();
}
