// case: An invalid timeout is passed to a model that ignores the timeout.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#define _GNU_SOURCE
#include <poll.h>
int main(void) {
  static const struct timespec *timeout = (const struct timespec *)8;
  return ppoll(0, 0, timeout, 0);
}
