// A struct whose contents the library has taken over is not destroyed again, and close() does not replace the destructor.
// RUN: %open %fuzz %s 2>&1 | %FileCheck %s --implicit-check-not=error: --implicit-check-not=warning:
// CHECK: 0 violated, {{.*}} 0 never reached
#include <stdlib.h>

struct event { char *text; };
struct sink { struct event last; char *buffer; };

void event_init(struct event *e) { e->text = malloc(1); }
void event_delete(struct event *e) { free(e->text); }
void sink_init(struct sink *s) { s->last.text = NULL, s->buffer = malloc(1); }
void sink_emit(struct sink *s, struct event *e) { free(s->last.text), s->last = *e; }
void sink_close(struct sink *s) { free(s->last.text), s->last.text = NULL; }
void sink_delete(struct sink *s) { free(s->last.text), free(s->buffer); }
