/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/time.h> */
#include "models.h"
#include <sys/time.h>

int gettimeofday(struct timeval *__restrict to, void *__restrict zone) {
  if (zone)
    __model_bytes(zone, sizeof(struct timezone));
  to->tv_sec = __model_now();
  to->tv_usec = __model_within(0, 999999);
  return 0;
}
ON_PATH(utimes, const struct timeval times[2])
ON_PATH(lutimes, const struct timeval times[2])
STATUS(futimes, int file, const struct timeval times[2])
FILLS(getitimer, __itimer_which_t which, struct itimerval *to)
int setitimer(__itimer_which_t which, const struct itimerval *__restrict from,
              struct itimerval *__restrict old) {
  if (from)
    __model_reads(from, sizeof *from);
  if (old)
    __model_bytes(old, sizeof *old);
  return __model_status();
}
