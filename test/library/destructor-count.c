// A leak is no error if the harness has made up the count that a destructor takes.
// RUN: %open %fuzz --max-runs 3000 %s
#include <stdlib.h>
#include <string.h>
struct tag { char *name; };

int tags_get(struct tag **list, int *count) {
  *count = 0;
  *list = calloc(2, sizeof **list);
  if (!*list)
    return -1;
  for (; *count < 2; ++*count)
    (*list)[*count].name = strdup("tag");
  return 0;
}

void tags_free(struct tag *list, int count) {
  for (int i = 0; i < count; i++)
    free(list[i].name);
  free(list);
}
