/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/wait.h> */
#include "models.h"
#include <limits.h>
#include <sys/resource.h>
#include <sys/wait.h>

/* Returns the ID of a terminated child, -1, or with WNOHANG possibly 0. */
static pid_t ended(int *status, int options) {
  __model_took();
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
static pid_t ended_with(int *status, int options, struct rusage *usage) {
  const pid_t child = ended(status, options);
  if (usage && child > 0)
    __model_bytes(usage, sizeof *usage);
  return child;
}
pid_t wait3(int *status, int options, struct rusage *usage) {
  return ended_with(status, options, usage);
}
pid_t wait4(pid_t process, int *status, int options, struct rusage *usage) {
  return ended_with(status, options, usage);
}
FILLS(waitid, idtype_t kind, id_t id, siginfo_t *to, int options)
