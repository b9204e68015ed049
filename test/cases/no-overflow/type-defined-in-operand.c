// case: an operand that defines a type appears only once in the output.
// property: no-overflow
// verdict: true
int x = 3;
int f(void) { return x; }
int main(void) {
  x = f() + (int)sizeof(enum { A, B });
  x += f() * ((struct P { int a; } *)0 == 0) + (int)sizeof(struct P) * f();
  return x != 7 + 7 + 4 * 7;
}
