/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/ioctl.h>. Except for legacy requests, the request number encodes the size of the output. */
#include "models.h"
#include <sys/ioctl.h>

/* 0x5401 is TCGETS. The requests from 0x8913 to 0x8933 write a struct ifreq; other network
 * requests may follow a pointer in it. */
#define SIZE_OF(r)                                                                         \
  (r == TIOCGWINSZ ? sizeof(struct winsize)                                                \
   : r == 0x5401   ? 36                                                                    \
   : r == FIONREAD || r == TIOCOUTQ || r == TIOCGPGRP || r == TIOCGSID || r == TIOCMGET || \
           r == TIOCGETD                                                                   \
       ? sizeof(int)                                                                       \
   : r > 0x8912 && r <= 0x8933 ? 40                                                        \
   : r >> 31 & 1               ? r >> 16 & 0x3fff                                          \
                               : 0)
#define IS_UNKNOWN(r) (!SIZE_OF(r) && r < 0x10000 && r != FIONBIO && r != TIOCSWINSZ)
#ifndef __MODEL_SOME_REQUEST
#define __MODEL_SOME_REQUEST(is) 1
#endif

int ioctl(int file, unsigned long request, ...) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  const size_t size = SIZE_OF(request);
  enum { may_be_unknown = __MODEL_SOME_REQUEST(IS_UNKNOWN) };
  BEYOND(may_be_unknown && IS_UNKNOWN(request), this_ioctl_request);
  if (size) {
    va_list list;
    va_start(list, request);
    void *to = va_arg(list, void *);
    va_end(list);
#ifdef __MODEL_IOCTL_GETS_VARIABLES
    /* This test always fails. The static analyses do not follow variadic arguments. */
    if (!to)
      return __model_fail(-1);
#endif
    __model_bytes(to, size);
  }
  return __model_natural();
}
