// property: valid-deref
// verdict: true
// note: the address of a member of nothing is a number, also to a sanitizer
struct inner { char tag; short cells[4]; };
struct outer { long head; struct inner part; };
int main(void) {
  struct outer o = {7, {1, {0}}};
  short *cell = &o.part.cells[2];
  struct outer *back = (struct outer *)((char *)cell - (char *)&((struct outer *)0)->part.cells[2]);
  return back->head == 7 ? 0 : *(volatile int *)0;
}
