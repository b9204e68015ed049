// An array that cannot influence a loop is left out of its state, unless the loop reads it through another pointer.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg output=%t.c -fsyntax-only %s 2>&1 | grep note: > %t.notes
// Only the writes to `flows` are logged, because no comparison without a loop could cover it.
// RUN: test $(wc -l < %t.notes) = 1 && grep 'arrays.c:29:.*limited number of its memory writes' %t.notes
// RUN: %S/Inputs/verify %program_cbmc %t.c
struct parser { const unsigned char *data; unsigned at, total; unsigned char history[16]; unsigned count[256]; };
static unsigned char zeros[2];

// The array is longer than CBMC's unwinding bound.
static void count(struct parser *p) {
  while (p->at < 2) {
    p->count[p->data[p->at]]++;
    p->at += p->data[p->at];
  }
}
void hangs_counting(void) { struct parser p = {zeros}; count(&p); }

// An index that is always valid cannot influence the loop either.
static void record(struct parser *p) { while (!*p->data) p->history[p->total++ % 16] = 1; }
void hangs_recording(void) { struct parser p = {zeros}; record(&p); }

struct small { const unsigned char *data; unsigned char count[2]; unsigned next; };
static void mark(struct small *s) { while (*s->data < 2) s->count[s->next++ % 2]++; }
void hangs_beside_its_array(void) { struct small s = {zeros}; mark(&s); }
void ends_on_its_array(void) { struct small s = {&s.count[1]}; mark(&s); }

static struct flow { unsigned long packets; } flows[1024];
static void classify(const unsigned char *p) { while (!*p) flows[*p].packets++; }
void hangs_counting_in_structs(void) { struct flow *first = flows; first->packets = 1; classify(zeros); }
