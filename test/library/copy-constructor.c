// A copy may expect a destination that is not initialized, so overwriting one is no certain leak.
// RUN: %open %fuzz --max-runs 5000 %s | grep 'warning: memory leak.*packCopy() may require an object that is not in use'
#include <stdlib.h>

struct stream { char *state; };
void packInit(struct stream *s) { s->state = calloc(1, 1); }
void packEnd(struct stream *s) { free(s->state); }
void packCopy(struct stream *dest, struct stream *source) {
  dest->state = malloc(1);
  *dest->state = *source->state;
}
