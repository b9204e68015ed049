// A container is neither modified nor destroyed while its iterator is in use.
// RUN: %open %fuzz %s 2>&1 | %FileCheck %s --implicit-check-not=error: --implicit-check-not=warning:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <stdlib.h>

struct bytes { char *data; size_t count; };
struct cursor { const char *at, *end; };

void bytes_init(struct bytes *b) { b->data = malloc(1), b->count = 0; }
void bytes_push(struct bytes *b, char c) { b->data = realloc(b->data, b->count + 1), b->data[b->count++] = c; }
void bytes_free(struct bytes *b) { free(b->data); }
void cursor_init(struct cursor *c, const struct bytes *b) { c->at = b->data, c->end = b->data + b->count; }
int cursor_next(struct cursor *c) { return c->at == c->end ? -1 : *c->at++; }
