/* <sys/ioctl.h>. Except for legacy requests, the request number encodes the size of the output. */
#include "models.h"
#include <sys/ioctl.h>

static size_t size_of(unsigned long request) {
  switch (request) {
  case TIOCGWINSZ:
    return sizeof(struct winsize);
  case 0x5401: /* TCGETS */
    return 36;
  case FIONREAD: case TIOCOUTQ: case TIOCGPGRP: case TIOCGSID: case TIOCMGET: case TIOCGETD:
    return sizeof(int);
  default: /* network requests (0x89xx) write a struct ifreq */
    return request >= 0x8900 && request < 0x8a00 ? 40 : request >> 31 & 1 ? request >> 16 & 0x3fff : 0;
  }
}
int ioctl(int file, unsigned long request, ...) {
  if (__VERIFIER_nondet_bool())
    return __world_fail(-1);
  const size_t size = size_of(request);
  BEYOND(!size && request < 0x10000 && request != FIONBIO && request != TIOCSWINSZ, this_ioctl_request);
  if (size) {
    va_list list;
    va_start(list, request);
    void *to = va_arg(list, void *);
    va_end(list);
    __world_bytes(to, size);
  }
  return __world_natural();
}
