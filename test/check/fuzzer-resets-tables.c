// Each execution starts with the initial contents of a large table, also of the pages that a constructor has filled.
// REQUIRES: sandbox
// RUN: %check --engine libfuzzer --max-runs 2000 --property unreach-call %s | grep 'tested with 2,0.. executions'; test $? = 2
// RUN: %not %check --engine libfuzzer --property unreach-call %s -- -DREACHES | grep '^violated'
int __VERIFIER_nondet_int(void);
void reach_error(void);
static char table[16 << 20];
__attribute__((constructor)) static void fill(void) { table[1 << 20] = 1; }
int main(void) {
  unsigned index = __VERIFIER_nondet_int() % 4096u * 4096;
  if (table[index]++ != (index == 1 << 20))
    reach_error();
#ifdef REACHES
  if (table[1 << 20] == 2)
    reach_error();
#endif
}
