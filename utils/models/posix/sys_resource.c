/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/resource.h> */
#include "models.h"
#include <sys/resource.h>
#include <sys/types.h>

FILLS(getrlimit, __rlimit_resource_t what, struct rlimit *to)
READS_FROM(setrlimit, __rlimit_resource_t what, const struct rlimit *from)
#ifdef __MODEL_LARGE
FILLS(getrlimit64, __rlimit_resource_t what, struct rlimit64 *to)
READS_FROM(setrlimit64, __rlimit_resource_t what, const struct rlimit64 *from)
#endif
FILLS(getrusage, __rusage_who_t who, struct rusage *to)
int getpriority(__priority_which_t which, id_t who) {
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : (int)__model_within(-20, 19);
}
STATUS(setpriority, __priority_which_t which, id_t who, int value)
