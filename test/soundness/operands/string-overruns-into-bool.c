// case: A string is copied over a _Bool member.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
#include <string.h>
struct user {
  char name[4];
  _Bool admin;
  int id;
} u;
int main(void) {
  strcpy(u.name, BUG("alice", "bob"));
  return u.admin;
}
