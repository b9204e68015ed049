// Reachable code outside the supported subset of C gets no proof.
// RUN: %check --engine shapes --property division-by-zero %s -- -DCALL=0
// RUN: %not %check --engine shapes --property division-by-zero %s -- '-DCALL=first(1)' | %FileCheck %s
union cell { int number; };
// CHECK: no prover supports a cast to a union ({{.*}}.c:[[@LINE+1]])
static int first(int x) { return x ? 0 : ((union cell)x).number; }
int main(void) { return CALL; }
