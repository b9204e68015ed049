// case: x + 1 is evaluated for the lvalue, before f decreases x.
// property: no-overflow
// verdict: false
struct S { int v; } s[2];
int x = 2147483647;
struct S f(void) { struct S r = { 0 }; x--; return r; }
int main(void) {
  s[(x + 1) & 1] = f();
  return 0;
}
