// A block that is used correctly and freed, which exercises every subproperty of memory-safety.
extern void *malloc(unsigned long);
extern void free(void *);
extern int __VERIFIER_nondet_int(void);
int main(void) {
  int *block = malloc(4 * sizeof *block);
  int at = __VERIFIER_nondet_int();
  if (block && at >= 0 && at < 4)
    block[at] = 1;
  free(block);
  return 0;
}
