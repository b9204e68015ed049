// case: a bug under a bit pattern that fuzzers do not guess, next to a long loop with multiplications.
// property: no-overflow
// verdict: false
extern int __VERIFIER_nondet_int(void);
extern unsigned __VERIFIER_nondet_uint(void);

static int meter(void) {
  int level = 0;
  unsigned noise = __VERIFIER_nondet_uint();
  for (int i = 0; i < 800000; i++) {
    noise = noise * noise + 1u;
    level = level / 2 + (int)(noise % 1000u);
  }
  return level;
}

static int parse(void) {
  unsigned hash = 5381;
  int depth = 0;
  for (int i = 0; i < 20; i++) {
    unsigned word = __VERIFIER_nondet_uint();
    if ((word ^ hash) * 2246822519u != 0x5bd1e995u + (unsigned)i)
      return depth;
    hash = hash * 33u ^ word;
    depth++;
  }
  return depth + 2147483628;
}

int main(void) {
  return __VERIFIER_nondet_int() != 0 ? meter() : parse();
}
