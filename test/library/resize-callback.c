// A generated callback like realloc() frees for size 0.
// RUN: %open %fuzz --max-runs 3000 %s
#include <stddef.h>
typedef void *(*realloc_fn)(void *user, void *block, size_t old_size, size_t new_size);
struct box { realloc_fn resize; void *user; char *label; };

struct box *box_new(realloc_fn resize, void *user) {
  struct box *b = resize(user, NULL, 0, sizeof *b);
  if (b)
    *b = (struct box){resize, user, NULL};
  return b;
}

void box_free(struct box *b) {
  b->resize(b->user, b->label, 0, 0);
  b->resize(b->user, b, sizeof *b, 0);
}
