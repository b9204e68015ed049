extern unsigned __VERIFIER_nondet_uint(void);
extern void reach_error(void);
int main(void) {
  unsigned n = __VERIFIER_nondet_uint(), i = 0, twice = 0;
  if (n & 1)
    n--;
  while (i < n)
    i++, twice += 2;
  if (twice != 2 * n)
    reach_error(); // transver: ignore assert, a comment of format version 1
}
