// The checks for the clauses of a standalone directive come right before it; those of the next statement do not.
// RUN: %transform --property no-overflow %s -o %t.c -- -fopenmp && grep -v '^# \|^ *$' %t.c | %FileCheck %s
// RUN: %explore --expect true %t.c
// RUN: %transform --property no-overflow %s -o %t.bad.c -- -fopenmp -DSTEP=2147483647 && %explore --expect false %t.bad.c
// RUN: %transform --property cover-statements %s -o %t.goals.c --skip remark -- -fopenmp
#ifndef STEP
#define STEP 1
#endif
int main(void) {
  int x = 0, v, a[4] = {0}, step = STEP;
#pragma omp task shared(x)
  x = 1;
  // CHECK: x = 1;
  // CHECK: #pragma omp taskwait{{$}}
  // CHECK-NEXT: if (!(x <= 2147483647 - 1))
  // CHECK-NEXT: #pragma omp task depend
#pragma omp taskwait
#pragma omp task depend(out : a[x + 1])
  a[2] = 1;
  // CHECK: #pragma omp barrier
  // CHECK-NEXT: if (!(x <= 2147483647 - 2))
  // CHECK-NEXT: #pragma omp target update
  // CHECK-NEXT: if (!(x <= 2147483647 - 3))
  // CHECK-NEXT: for (v = x + 3
#pragma omp barrier
#pragma omp target update to(a[x + 2])
  for (v = x + 3; v; v = 0)
    ;
  // The value captured first is not read by the update.
#pragma omp atomic capture
  {
    v = x;
    x += step;
  }
  return 0;
}
