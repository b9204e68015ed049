// In a collapsed loop nest, the inner loop's bound is checked before both loops for each value of the outer variable,
// because no statement may appear between them.
// RUN: %transform --property no-overflow %s -o %t.c -- -fopenmp
// RUN: %clang -w -fsyntax-only -fopenmp %t.c
// RUN: %explore --expect true %t.c
// RUN: %transform --property no-overflow %s -o %t.bad.c -- -fopenmp -DBAD
// RUN: %explore --expect false %t.bad.c
#ifdef BAD
#define MOST 2147483646
#else
#define MOST 2147483644
#endif
int main(void) {
  int s = 0, i;
#pragma omp parallel for collapse(2) private(s)
  for (i = MOST - 1; i < MOST; i++)
    for (int j = MOST; j < i + 3; j++)
      s = j - MOST;
#pragma omp for collapse(3)
  for (int a = 0; a < 2; a++)
    for (int b = 0; b < 2; b++)
      for (int c = 0; c < 3 * b + 1; c++)
        s = c;
  return s > 4;
}
