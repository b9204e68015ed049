// A function may have the name of an instruction, but not that of an operand.
// REQUIRES: x86-64
// RUN: %reduce --slice %s -o %t.i -- '-DCODE="1:\n\tprefetchw (%%0)"' && %not grep -w noise %t.i
// RUN: %reduce --slice %s -o %t.i -- '-DCODE="prefetchw (%%0); call prefetchw"' 2>&1 | grep 'names a function'
void reach_error(void);
int noise;
void prefetchw(void *at) { __asm__ volatile(CODE : : "r"(at)); }
int main(int argc, char **argv) {
  noise++;
  prefetchw(argv);
  if (argc == 2)
    reach_error();
}
