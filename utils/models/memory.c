/* SPDX-License-Identifier: Apache-2.0 */
/* Memory returned by library models and stubs. Automata match the calls of these functions and do
 * not instrument their bodies. */
#include "models.h"
#include <stdlib.h>

_Bool __model_has_arguments = 0;

void *__model_block(size_t size) { return (malloc)(size); }
#ifndef __MODEL_IS_COMPANION /* plugin/passes/link/companion.c has one that never fails */
void *__model_pages(size_t size) { return (calloc)(size, 1); }
#endif

/* Allocates an array of arbitrary length and contents with elements of SIZE bytes. The last
 * element is zero, so that a character array is a string. */
void *__model_object(size_t size) {
  /* Limit the size in bytes, so that a native execution can allocate the array. */
  enum { max = 1 << 24 };
  const size_t rest = (size_t)__model_within(0, max / (long)size - 1) * size;
  char *new = __model_block(rest + size);
  if (!new)
    return 0;
  __VERIFIER_nondet_memory(new, rest);
  for (size_t i = 0; i < size; i++)
    new[rest + i] = 0;
  return new;
}

/* The stub of an undefined function calls __model_makes() before it builds its result. It then
 * calls __model_hands() with the result if that is a new allocation, or else with null
 * (utils/runtime/replay/transver_rt.c). */
#ifdef __MODEL_RUNS
extern void __transver_makes(void) __attribute__((weak));
extern void __transver_hands(const void *block) __attribute__((weak));
void __model_makes(void) { __transver_makes ? __transver_makes() : (void)0; }
void __model_hands(const void *block) { __transver_hands ? __transver_hands(block) : (void)0; }
#else
void __model_makes(void) {}
void __model_hands(const void *block) { (void)block; }
#endif

/* Marks BLOCK as escaped to external code, so that it does not count as leaked. */
void __model_keeps(const void *block) { (void)block; }

void __model_reads_text(const char *s) { (void)s; }
/* Called by the code that replaces sscanf() with a constant format. */
void __model_scans(void) { SETS_NO_ERRNO(); }
void __model_invalid_argument(void) {}
void __model_overlap(void) {}

/* For functions that the user declares to allocate. It fails if malloc() may. */
void *__model_allocate(size_t size) { return malloc(size); }

/* Implementations for functions that the user declares to free or resize. Automata have already
 * matched the call of the user's function. */
void __model_release(void *block) { free(block); }
void *__model_resize(void *block, size_t size) { return realloc(block, size); }
