// case: the text that asprintf makes is a block, also where it has no body
// property: memory-cleanup
// verdict: false
#define _GNU_SOURCE
#include <stdio.h>
int main(void) {
  char *text = 0;
  return asprintf(&text, "%d", 4) < 0;
}
