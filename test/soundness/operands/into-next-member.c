// case: Pointer arithmetic leaves a member array.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
struct s {
  int a[2], b[4];
} s;
int get(struct s *p, int i) { return *(p->a + i); }
int main(void) { return get(&s, BUG(3, 1)); }
