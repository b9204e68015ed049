extern int __VERIFIER_nondet_int(void);
extern void reach_error(void);

int locked;
unsigned table[16];

static void lock(void) {
  if (locked)
    reach_error();
  locked = 1;
}
static unsigned hash(unsigned key) { return key * key % 16; }

int main(void) {
  while (__VERIFIER_nondet_int()) {
    unsigned key = __VERIFIER_nondet_int();
    lock();
    for (unsigned i = 0; i < key; i++)
      table[hash(i)]++;
    locked = 0;
  }
}
