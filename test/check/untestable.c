// Each variant can fail, although an exhaustive test that is built naively does not.
//
// REQUIRES: sandbox, x86-64
// RUN: %not %check --property unreach-call --engine states,explore %s -- -DBYPASS | %FileCheck %s
// RUN: %not %check --property unreach-call --engine states,explore %s -- -DUNSANITIZED | %FileCheck %s
// RUN: %not %check --property unreach-call --engine states,explore %s -- -DWIDE | %FileCheck %s
// RUN: %not %check --property unreach-call --engine states %s -- -DCOPY | %FileCheck %s
// CHECK: {{^unknown}}
#include <string.h>
extern _Bool __VERIFIER_nondet_bool(void);
extern void reach_error(void), __VERIFIER_assume(long long);

#ifdef UNSANITIZED
__attribute__((no_sanitize("memory")))
#endif
int main(void) {
  int unset[2], value = __VERIFIER_nondet_bool();
#if defined(BYPASS)
  for (int i = 0; i < 2; i++) {
    goto inside;
    int stale[1];
  inside:
    value = i ? stale[0] : 0;
    stale[0] = 0;
  }
#elif defined(WIDE)
  __VERIFIER_assume(1LL << 32);
  value = 77;
#elif defined(COPY)
  void *(*copy)(void *, const void *, size_t) = memcpy;
  copy(&value, unset, sizeof value);
#else
  value = unset[value];
#endif
  if (value == 77)
    reach_error();
}
