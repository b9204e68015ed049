/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/wait.h> */
#include "models.h"
#include <limits.h>
#include <sys/wait.h>

/* Returns the ID of a terminated child, -1, or with WNOHANG possibly 0. */
static pid_t ended(int *status, int options) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (options & WNOHANG && __VERIFIER_nondet_bool())
    return 0;
  if (status)
    *status = __VERIFIER_nondet_int() & 0xffff;
  return (pid_t)__model_within(1, INT_MAX);
}
pid_t wait(int *status) { return ended(status, 0); }
pid_t waitpid(pid_t process, int *status, int options) { return ended(status, options); }
