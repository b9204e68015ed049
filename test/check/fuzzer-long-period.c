// A state that recurs only after 65,536 iterations is found, although the program has much memory to compare.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --max-runs 100 --property termination %s | grep -x 'violated(termination)'
#include <stdio.h>
char code[65536];
int main(void) {
  fgets(code, 9, stdin);
  for (unsigned short pc = 0; code[pc] != 'q'; pc++)
    ;
}
