// A loop over an intrusive list ends at a pointer before the list's head. Only the link may be accessed through it.
// REQUIRES: cbmc
// RUN: %check --engine cbmc --property valid-deref %s -- -DMEMBER=link.next
// RUN: %not %check --engine cbmc --property valid-deref %s -- -DMEMBER=after | grep '^violated'
#include <stddef.h>
#include <stdlib.h>
int __VERIFIER_nondet_int(void);
struct link { struct link *next; };
struct item { void *before; struct link link; void *after; };
int main(void) {
  struct link head = {&head};
  if (__VERIFIER_nondet_int())
    head.next = &((struct item *)calloc(1, sizeof(struct item)))->link;
  struct item *first = (struct item *)((char *)head.next - offsetof(struct item, link));
  return !first->MEMBER;
}
