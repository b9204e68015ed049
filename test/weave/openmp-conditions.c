// The condition of an OpenMP loop keeps its form: the loop terminates, and its outcomes cannot be matched.
// RUN: %transform --property termination %s -o %t.c -- -fopenmp && %explore --expect true %t.c
// RUN: %transform --property termination %s -o %t.bad.c -- -fopenmp -DSTEP=0 && %explore --expect false %t.bad.c
// RUN: %not %transform --property cover-branches %s -o %t.goals.c -- -fopenmp 2>&1 | %FileCheck %s
#ifndef STEP
#define STEP 1
#endif
int main(void) {
  int n = 2, i;
#pragma omp for
  // CHECK: [[@LINE+1]]:17: error: transver: 'cover-branches' cannot be checked here: the condition of an OpenMP loop must keep its canonical form
  for (i = 0; i < n; i++)
    for (int k = 0; k < 2;)
      k += STEP;
  return 0;
}
