// A loop that something outside its state can end gets no check, which would be a false alarm.
// RUN: %clang %plugin %arg termination %arg remarks=all %arg output=%t.c -fsyntax-only %s 2>&1 | grep 'remark: .*this loop' | %FileCheck %s
#include <stdio.h>
struct job { volatile int done; struct { _Atomic int done; int plain; } state; };

void element(struct job *j, int i) { while (!j[i].done) {} }  // CHECK: is not checked: it reads memory that is volatile or atomic
void member(struct job *j) { while (!j->state.done) {} }      // CHECK-NEXT: is not checked: it reads memory that is volatile or atomic
void neighbor(struct job *j) { while (!j->state.plain) {} }   // CHECK-NEXT: is empty; no false alarms

// This is not __builtin_expect.
int expect(int token, ...);
void parse(void) { while (expect(',')) {} }                   // CHECK-NEXT: is not checked: it calls 'expect'

void pad(char **text, size_t *size) {
  FILE *f = open_memstream(text, size);
  while (*size < 8) fputc(' ', f), fflush(f);                 // CHECK-NEXT: is not checked: it calls 'fputc'
}
