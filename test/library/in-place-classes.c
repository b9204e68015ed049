// Ending a stream with the destructor of another class is the caller's fault.
// RUN: %open %fuzz --max-runs 3000 %s | grep 'warning: .*of another class'
#include <stdlib.h>

struct stream { char *state, *window; };
void packInit_(struct stream *s) { s->state = malloc(1); s->window = malloc(1); }
void packEnd(struct stream *s) { free(s->state); free(s->window); }
void packRawInit_(struct stream *s) { s->state = malloc(1); s->window = NULL; }
void packRawEnd(struct stream *s) { free(s->state); }
