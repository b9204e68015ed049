// case: A mapping extends beyond the end of its file.
// property: valid-deref
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <sys/mman.h>
int main(void) {
  FILE *f = fopen("empty", "w+");
  if (!f)
    return 0;
  char *p = mmap(0, 100, PROT_READ | PROT_WRITE, MAP_SHARED, fileno(f), 0);
  if (p != MAP_FAILED)
    *p = 1;
}
