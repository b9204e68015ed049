/* Memory of which no more is known than that a function handed it out. Automata see
 * the calls of these functions, and do not look inside. */
#include "models.h"
#include <stdlib.h>

void *__world_block(size_t size) { return (malloc)(size); }
void *__world_pages(size_t size) { return (calloc)(size, 1); }

/* Elements of SIZE bytes, any number of them with any content, of which the last one is
 * zero: so do texts end. */
void *__world_object(size_t size) {
  enum { most = 1 << 24 }; /* bytes: a run has to have them, too */
  const size_t rest = (size_t)__world_within(0, most / (long)size - 1) * size;
  char *new = __world_block(rest + size);
  if (!new)
    return 0;
  __VERIFIER_nondet_memory(new, rest);
  for (size_t i = 0; i < size; i++)
    new[rest + i] = 0;
  return new;
}

/* A function of which nothing is known begins to make its result; that is the new BLOCK, or
 * with null something else (utils/runtime/handed.h). */
#ifdef __WORLD_RUNS
extern void __transver_makes(void) __attribute__((weak));
extern void __transver_hands(const void *block) __attribute__((weak));
void __world_makes(void) { __transver_makes ? __transver_makes() : (void)0; }
void __world_hands(const void *block) {
  __transver_hands ? __transver_hands(block) : (void)0;
}
#else
void __world_makes(void) {}
void __world_hands(const void *block) { (void)block; }
#endif

/* Somebody may keep or release BLOCK, so it is not lost. */
void __world_keeps(const void *block) { (void)block; }

void __world_reads_text(const char *s) { (void)s; }

/* What a function does that the user calls one that releases or resizes: the call has
 * been seen already. */
void __world_release(void *block) { free(block); }
void *__world_resize(void *block, size_t size) { return realloc(block, size); }
