// An input is not terminated if strlen() only stands in for a missing length.
// RUN: %not %fuzz %s | grep 'error: heap-buffer-overflow'
// RUN: %open %fuzz --max-runs 3000 %s -- -DFIXED

#include <string.h>

/* With a negative length, text is a string. */
unsigned count_line_ends(const char *text, long length) {
  size_t size = length < 0 ? strlen(text) : (size_t)length;
  unsigned ends = 0;
#ifdef FIXED
  for (size_t i = 0; i + 1 < size; i++)
#else
  for (size_t i = 0; i < size; i++)
#endif
    ends += text[i] == '\r' && text[i + 1] == '\n';
  return ends;
}
