// case: the lvalue of a struct assignment is evaluated first: x decreases before p moves.
// property: no-overflow
// verdict: true
struct S { int v; } s[3], *p = s;
int x = 2147483647;
struct S mk(int v) { struct S r = { v }; return r; }
struct S next(void) { struct S r = { 7 }; p++; return r; }
int lower(void) { x--; return 1; }
int main(void) {
  *p = next();
  s[lower()].v = 0;
  s[lower()] = mk(x + 2);
  return s[0].v != 7 || s[1].v != 2147483647;
}
