/* SPDX-License-Identifier: Apache-2.0 */
/* <poll.h> */
#include "models.h"
#include <poll.h>
#include <signal.h>

static int ready(struct pollfd *files, nfds_t size) {
  const _Bool fails = __VERIFIER_nondet_bool();
  /* An interrupted call clears the results. Other failures leave them unchanged. */
  if (fails && (__model_fail(0), errno != EINTR))
    return -1;
  int count = 0;
  for (nfds_t i = 0; i < size; i++) {
    files[i].revents =
        fails || files[i].fd < 0
            ? 0
            : (short)(__VERIFIER_nondet_int() & (files[i].events | POLLERR | POLLHUP | POLLNVAL));
    count += files[i].revents != 0;
  }
  return fails ? -1 : count;
}
int poll(struct pollfd *files, nfds_t size, int time) { return ready(files, size); }
int __poll_chk(struct pollfd *files, nfds_t size, int time, size_t capacity) {
  return ready(files, size);
}
int ppoll(struct pollfd *files, nfds_t size, const struct timespec *time, const sigset_t *mask) {
  return ready(files, size);
}
