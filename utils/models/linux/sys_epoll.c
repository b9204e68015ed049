/* SPDX-License-Identifier: Apache-2.0 */
/* Event descriptors: <sys/epoll.h>, <sys/eventfd.h>, <sys/inotify.h>, <sys/signalfd.h> and
 * <sys/timerfd.h>. */
#include "models.h"
#include <stdint.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/inotify.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>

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
  __model_took();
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
int eventfd_read(int file, eventfd_t *to) {
  *to = (eventfd_t)__VERIFIER_nondet_longlong();
  return __model_status();
}
STATUS(eventfd_write, int file, eventfd_t value)
DESCRIPTOR(inotify_init, void)
DESCRIPTOR(inotify_init1, int flags)
int inotify_add_watch(int file, const char *path, uint32_t mask) {
  return READS_STRING(path), __model_number();
}
STATUS(inotify_rm_watch, int file, int watch)
DESCRIPTOR(signalfd, int file, const sigset_t *mask, int flags)
DESCRIPTOR(timerfd_create, clockid_t clock, int flags)
FILLS(timerfd_gettime, int file, struct itimerspec *to)
int timerfd_settime(int file, int flags, const struct itimerspec *from, struct itimerspec *old) {
  if (old)
    __model_bytes(old, sizeof *old);
  return __model_status();
}
