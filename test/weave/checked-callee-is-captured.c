// One automaton checks a dereference in parentheses, and another needs its value as the callee.
// RUN: %transver-cc --property null-dereference,memory-cleanup %s -o %t && %t
// RUN: %not --crash %t null 2>&1 | %FileCheck %s
// CHECK: null-dereference
#define _GNU_SOURCE
#include <stdio.h>

static int seven(void *p, int *q) { return 7; }
int print(char **text) { return asprintf(text, "a"); }

int main(int argc, char **argv) {
  int (*get)(void *, int *) = argc > 1 ? 0 : seven, c;
  while ((c = (*get)(argv, &argc)) != 7 && c)
    ;
  return c - 7;
}
