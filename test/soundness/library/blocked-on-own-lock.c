// case: A program waits for a file lock that it holds.
// property: termination
// provers: shapes
// RUN: %faulty %s
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <fcntl.h>
#include <sys/file.h>
int main(void) {
  int a = open(".", O_RDONLY), b = open(".", O_RDONLY);
flock(a, LOCK_EX); flock(b, LOCK_EX);
  return 0;
}
