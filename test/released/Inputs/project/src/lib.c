#include "lib.h"
int hash(int n) { return n * 31; }
unsigned share(unsigned cake, unsigned people) { return cake / people; }
unsigned sum(const unsigned *values, unsigned n) { return n ? values[n - 1] : 0; }
void debug_crash(void) { *(volatile int *)0 = 0; }
