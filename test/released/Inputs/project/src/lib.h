int hash(int n);
unsigned share(unsigned cake, unsigned people);
unsigned sum(const unsigned *values, unsigned n);
void debug_crash(void);
