// The example rule accepts a correct use of the real library, and rejects each fault.
// RUN: %python %S/Inputs/faults.py %transver %clang %S/../../docs/examples/rules/posix-descriptor.ia %s %t
#include <stdlib.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>
int main(int argc, char **argv) {
  const int fault = atoi(argv[1]);
  char byte;
  int ends[2];
  if (open("/missing/file", O_RDONLY) >= 0) return 1;
  const int in = open("/dev/zero", O_RDONLY | O_CLOEXEC), out = open("/dev/null", O_WRONLY | O_CREAT, 0600);
  read(fault == 1 ? out : in, &byte, 1);
  write(fault == 2 ? in : out, &byte, 1);
  close(in);
  if (fault == 3) close(in);
  if (fault != 4) close(out);
  if (fault == 5) write(out, &byte, 1);
  close(fcntl(STDERR_FILENO, F_DUPFD, 0));
  pipe(ends);
  close(ends[0]);
  close(ends[1]);
  return fclose(fdopen(open("/dev/null", O_RDONLY), "r"));
}
