// Functions that fail on a new object may need an earlier call. Together they get one warning.
// RUN: %fuzz --max-runs 3000 --list warnings %s > %t; test $? = 2
// RUN: grep 'the new object may need a call such as machine_push() first' %t && grep -x '1 finding: 0 errors, 1 warning' %t
#include <stdlib.h>
struct machine { int top; long *stack; };
struct machine *machine_new(void) {
  struct machine *m = calloc(1, sizeof *m);
  return m->stack = calloc(8, sizeof(long)), m;
}
void machine_free(struct machine *m) { free(m->stack), free(m); }
void machine_push(struct machine *m, long x) { if (m->top < 8) m->stack[m->top++] = x; }
long machine_peek(struct machine *m) { return m->stack[m->top - 1]; }
void machine_not(struct machine *m) { m->stack[m->top - 1] ^= 1; }
