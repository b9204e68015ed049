// A callback may hand over a string that the library frees.
// RUN: %not %fuzz --max-runs 3000 %s | grep 'callback-provides.c:9: error: division by zero'
#include <stdbool.h>
#include <stdlib.h>
int weigh(bool (*resolve)(const char *name, char **text), const char *name) {
  char *text;
  if (!resolve(name, &text))
    return 0;
  const int weight = 9 / (*text + (*name != '$'));
  return free(text), weight;
}
