// case: The operands of a struct assignment overlap.
// property: valid-deref
// provers: cbmc
// RUN: %faulty %s
struct r {
  char b[64];
};
char q[128];
int main(void) { *(struct r *)q = BUG(*(struct r *)(q + 4), (struct r){0}); }
