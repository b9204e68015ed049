/* SPDX-License-Identifier: Apache-2.0 */
/* Event descriptors: <sys/epoll.h> and <sys/eventfd.h>. */
#include "models.h"
#include <sys/epoll.h>
#include <sys/eventfd.h>

DESCRIPTOR(epoll_create, int size)
DESCRIPTOR(epoll_create1, int flags)
/* An event carries the user data of some earlier epoll_ctl() call. */
static epoll_data_t known[64];
static unsigned known_count;
int epoll_ctl(int set, int what, int file, struct epoll_event *event) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  BEYOND(known_count >= 64, more_than_64_calls_of_epoll_ctl);
  if (what != EPOLL_CTL_DEL)
    known[known_count++ % 64] = event->data;
  return 0;
}
static int events(struct epoll_event *to, int max) {
  if (max <= 0 || __VERIFIER_nondet_bool())
    return __model_fail(-1);
  const unsigned there = known_count < 64 ? known_count : 64;
  const int count = there ? (int)__model_within(0, max) : 0;
  for (int i = 0; i < count; i++) {
    to[i].events = __VERIFIER_nondet_uint();
    to[i].data = known[__VERIFIER_nondet_uint() % there];
  }
  return count;
}
int epoll_wait(int set, struct epoll_event *to, int max, int time) { return events(to, max); }
int epoll_pwait(int set, struct epoll_event *to, int max, int time, const sigset_t *mask) {
  return events(to, max);
}

DESCRIPTOR(eventfd, unsigned first, int flags)
