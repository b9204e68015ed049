// Recursion on the halves of an array preserves the facts about the whole array.
// RUN: %judge %s
// REQUIRES: msan
// proved: memory-safety memory-cleanup uninitialized termination
// flaw 1: valid-deref
// arguments: 4 1 3 2 5
#include <stdio.h>
#include <stdlib.h>
static long largest(const long *a, size_t n) {
  if (n == 1)
    return a[0];
  long left = largest(a, n / 2), right = largest(a + n / 2 + (FLAW == 1), n - n / 2);
  return left > right ? left : right;
}
int main(int argc, char **argv) {
  size_t n = argc - 1;
  if (!n)
    return 0;
  long *a = malloc(n * sizeof *a);
  for (size_t i = 0; i < n; i++)
    a[i] = atol(argv[i + 1]);
  printf("%ld\n", largest(a, n));
  free(a);
}
