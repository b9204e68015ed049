// case: temporaries are declared before the statement, where their type's name is hidden or out of scope.
// property: no-overflow
// verdict: true
struct S { int pad; int a; };
typedef struct { int pad; int a; } T;
struct S s = { 2147483647, 1 };
T t = { 2147483647, 1 };
int calls;
struct S *next(void) { calls++; return &s; }
T *other(void) { calls++; return &t; }
int cost(void) { return ++calls; }
struct node { struct node *next; int value; };
#define NEXT(l) ({ __typeof__(l) __l = (l); __typeof__(__l->next) __n = __l->next; __n; })
#define LAST(l) ({ typedef struct node *link; link __m = (l)->next; __m; })
int hidden(void) {
  struct S { int a; } local = { 0 };
  next()->a += 1 + local.a;
  {
    int T = 2;
    other()->a += T + cost() * 0;
  }
  return s.a != 2 || t.a != 3 || s.pad != t.pad;
}
int inner(void) {
  struct L { int pad; int a; } l = { 2147483647, 1 }, *p = &l;
  {
    struct L { int a; } local = { 1 };
    (cost(), p)->a += local.a + cost() * 0;
  }
  return l.a != 2;
}
int main(void) {
  struct node n = { &n, 1 };
  NEXT(&n)->value += cost();
  LAST(&n)->value += cost();
  return n.value != 4 || hidden() || inner();
}
