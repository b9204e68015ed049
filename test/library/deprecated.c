// A deprecated function is neither called nor taken for the destructor.
// RUN: %fuzz --max-runs 3000 --list functions %s > %t; test $? = 2
// RUN: grep 'box_free: .*not called because it is deprecated' %t && grep 'box_unref: unknown (tested' %t
#include <stdlib.h>
struct box { char *label; };
__attribute__((deprecated)) void box_free(struct box *b);
struct box *box_new(void) {
  struct box *b = malloc(sizeof *b);
  return b->label = malloc(4), b;
}
void box_free(struct box *b) { free(b); }
void box_unref(struct box *b) { free(b->label), free(b); }
