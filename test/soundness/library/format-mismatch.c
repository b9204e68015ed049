// case: A number is passed for %s.
// property: valid-deref
// provers: cbmc,shapes
// RUN: %faulty %s
#include <stdio.h>
int main(void) { printf("%d %s\n", 1, BUG(2, "two")); }
