// case: An array member of a null pointer decays.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
struct s {
  int n;
  char text[4];
} one;
char *text;
int main(void) {
  struct s *p = BUG(0, &one);
  text = p->text;
}
