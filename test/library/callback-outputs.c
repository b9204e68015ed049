// A generated callback that reports success has set its outputs.
// RUN: %fuzz --max-runs 3000 %s > %t; test $? = 2 && %not grep 'error\|possible bug' %t
// RUN: %not %fuzz --max-runs 3000 %s -- -DFAULTY | grep 'callback-outputs.c:13: error'
#include <stdbool.h>
#include <stddef.h>
typedef bool (*resolver)(const char *name, const char **text, size_t *size);
int first_byte(const char *name, resolver resolve) {
  const char *text = NULL;
  size_t size = 1;
  if (!resolve(name, &text, &size))
    return -1;
#ifdef FAULTY
  return 9 / size;
#endif
  return size ? text[size - 1] : *text;
}
