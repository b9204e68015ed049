// A member that only one branch assigns is not inferred to be initialized.
// test/seed-faults breaks the analysis to show that the audit notices.
// REQUIRES: msan
// RUN: %transver-cc --property audit -w -fsanitize=memory %s -o %t && %t
struct s {
  int n;
};
int copy;
void set(struct s *p) { p->n = 1; }
void get(struct s *p) { copy = p->n; }
int main(int argc, char **argv) {
  struct s s;
  if (argc > 1)
    set(&s);
  get(&s);
}
