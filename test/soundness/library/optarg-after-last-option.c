// case: optarg is null once getopt() has returned -1.
// property: null-dereference
// provers: cbmc
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
int main(void) {
  char *v[] = {"p", "-f", "x", 0};
  int f = 0;
  while (getopt(3, v, "f:") != -1)
    f = 1;
  if (f)
    putchar(*optarg);
  return 0;
}
