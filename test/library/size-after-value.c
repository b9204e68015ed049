// A value may stand between an output buffer and its capacity.
// RUN: %not %fuzz %s | grep 'error: heap-buffer-overflow'
// RUN: %open %fuzz --max-runs 3000 %s -- -DFIXED

#include <stddef.h>

/* Writes at most capacity bytes, including the terminator. */
int write_tally(char *out, unsigned char score, size_t capacity) {
#ifdef FIXED
  if (score >= capacity)
#else
  if (score > capacity)
#endif
    return -1;
  for (unsigned i = 0; i < score; i++)
    out[i] = '|';
  out[score] = 0;
  return 0;
}
