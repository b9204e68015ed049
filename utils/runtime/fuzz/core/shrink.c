/* SPDX-License-Identifier: Apache-2.0 */
#include "shrink.h"
#include <string.h>

void tv_shrink_data(const void *data, size_t size,
                    int (*removes)(void *context, size_t at, size_t count), void *context) {
  enum { MIN_LINES_SIZE = 16 };
  const char *text = size && !memchr(data, 0, size) ? data : NULL;
  for (size_t chunk = size / 2; text && chunk >= MIN_LINES_SIZE; chunk /= 2)
    for (size_t at = 0; at < size;) {
      size_t end = at + 1;
      while (end < size && (end < at + chunk || text[end - 1] != '\n'))
        end++;
      if (end - at < size && removes(context, at, end - at))
        size -= end - at;
      else
        at = end;
    }
  for (size_t chunk = (size + 1) / 2; chunk; chunk = chunk > 4 ? chunk / 2 : chunk - 1)
    for (size_t at = 0; at + chunk <= size;)
      if (removes(context, at, chunk))
        size -= chunk;
      else
        at += chunk;
}
