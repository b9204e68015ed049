/* SPDX-License-Identifier: Apache-2.0 */
/* Fills new heap blocks with INT_MAX, to replay a counterexample that computes with uninitialized
 * memory. Link with --wrap=malloc. */
#include <limits.h>
#include <stddef.h>

void *__real_malloc(size_t size);

void *__wrap_malloc(size_t size) {
  enum { MAX_FILLED = 1 << 16 };
  int *block = __real_malloc(size);
  for (size_t i = 0; block && i < size / sizeof *block && i < MAX_FILLED; i++)
    block[i] = INT_MAX;
  return block;
}
