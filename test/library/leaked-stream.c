// A stream that is neither closed nor kept is a leak.
// RUN: %not %fuzz --max-runs 2000 %s | %FileCheck %s
// RUN: %not %fuzz --max-runs 2000 %s -- -D_FILE_OFFSET_BITS=64 | %FileCheck %s
// RUN: %fuzz --max-runs 2000 %s -- -DCLOSES > %t; test $? = 2 && %not grep 'memory leak' %t
#include <stdio.h>
int first_byte_of_file(const char *path) {
  FILE *file = fopen(path, "r"); // CHECK: leaked-stream.c:[[@LINE]]: error: memory leak
  if (!file)
    return -1;
  const int first = getc(file);
#ifndef CLOSES
  if (first == EOF)
    return -1;
#endif
  fclose(file);
  return first;
}

static FILE *journal;
void journal_open_file(const char *path) {
  if (!journal)
    journal = fopen(path, "r");
}
FILE *open_file(const char *path) { return fopen(path, "r"); }
// CHECK: 1 finding: 1 error
