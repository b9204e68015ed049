// case: A link is written through a union.
// property: termination
// provers: ranking
// RUN: %faulty %s
struct n {
  struct n *next;
};
struct m {
  struct n *first;
};
union u {
  struct n n;
  struct m m;
};
union u g;
int main(void) {
  g.n.next = 0;
  g.m.first = &g.n;
  for (struct n *p = &g.n; p; BUG(p = p->next, p = 0)) {
  }
}
