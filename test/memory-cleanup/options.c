// SV-COMP's property file selects the property, and an execution reports where a block is leaked.
// RUN: printf 'CHECK( init(main()), LTL(G valid-memcleanup) )\n' > %t.prp
// RUN: %transform --property %t.prp %s -o %t.c
// RUN: %explore --expect false %t.c
// RUN: %transform --property memory-cleanup --abort sometimes %s -o %t.no.c > %t.err 2>&1; test $? != 0
// RUN: %FileCheck %s --input-file %t.err --check-prefix=BAD
// BAD: error: transver: invalid value 'sometimes' for option 'abort'; expected 'end' or 'ignore'
#include <stdlib.h>
int main(void) { return malloc(3) == 0; }
