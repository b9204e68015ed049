// case: A cast between structs removes const from a member.
// property: valid-deref
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
struct V { const char *s; }; struct M { char *s; };
int main(void) {
  struct V v = {"abc"}; struct M *m = (struct M *)&v;
m->s[0] = 'x';
  return 0;
}
