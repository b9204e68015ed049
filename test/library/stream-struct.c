// A stream gets its buffers through members. Its initializer is recognized by what it does.
// RUN: %not %fuzz %s | %FileCheck %s --implicit-check-not=error:
struct stream { const char *next_in; unsigned avail_in; char *next_out; unsigned avail_out; int total; };

void stream_start(struct stream *s) { s->avail_in = 0, s->avail_out = 0, s->total = 0; }
void stream_step(struct stream *s) {
  if (s->avail_in && s->avail_out)
    // CHECK: stream-struct.c:[[#@LINE+1]]: error: heap-buffer-overflow in a read
    *s->next_out++ = s->next_in++[1], s->avail_in--, s->avail_out--;
}
