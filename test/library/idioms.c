// Common idioms of correct libraries cause no error.
// RUN: %open %fuzz %s 2>&1 | %FileCheck %s --implicit-check-not=error:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <stdio.h>
#include <stdlib.h>

struct stream { char *window; };
int stream_init(struct stream *s, int level) {
  int ok = 0;
  if (level == 1)
    s->window = calloc(1, 1), ok = 1;
  return ok;
}
int stream_peek(const struct stream *s) { return *s->window; }
void stream_end(struct stream *s) { free(s->window); }

typedef struct { char *data; } blob;
blob blob_new(void) { return (blob){malloc(1)}; }
blob blob_grow(blob b) { return (blob){realloc(b.data, 8)}; }
void blob_free(blob b) { free(b.data); }

void widen(const unsigned char *in, char *out, size_t len) {
  for (size_t i = 0; i < len; i++)
    out[2 * i] = in[i];
}

void text_cat(char *head, const char *tail) {
  while (*head)
    head++;
  while ((*head++ = *tail++))
    continue;
}
