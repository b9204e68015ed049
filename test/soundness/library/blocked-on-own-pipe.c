// case: A program reads from a pipe that only it could write to.
// property: termination
// provers: shapes,cbmc
// RUN: %faulty %s
#include <unistd.h>
int main(void) {
  int ends[2];
  long message;
  if (pipe(ends) == 0)
    read(ends[0], &message, sizeof message);
}
