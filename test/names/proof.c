// An example rule is proved and refuted on the library models.
// REQUIRES: cbmc, sandbox
// RUN: %check --engine cbmc --automaton %S/../../docs/examples/rules/posix-descriptor.ia %s -- -DMODE=O_RDWR
// RUN: %not %check --engine cbmc --automaton %S/../../docs/examples/rules/posix-descriptor.ia %s -- -DMODE=O_RDONLY 2>&1 | %FileCheck %s
// CHECK: error: {{.*}} is not open for writing
#include <fcntl.h>
#include <unistd.h>
int main(void) {
  const int fd = open("/dev/null", MODE);
  if (fd < 0) return 1;
  write(fd, "x", 1);
  return close(fd);
}
