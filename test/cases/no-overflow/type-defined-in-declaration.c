// case: names that a declaration introduces keep their meaning in the check.
// property: no-overflow
// verdict: true
enum { N = 60 };
struct T { char c[100]; };
int x = 2147483647 - 50;
int main(void) {
  enum { N = 5 } e = N + x;
  struct T { char c[7]; } t = { { (char)(sizeof(struct T) + 1) } };
  int y = (int)sizeof(enum { A = 1, B }) + x + A, z = B + y;
  return e != 2147483647 - 45 || t.c[0] != 8 || z != 2147483647 - 50 + 7;
}
