/* SPDX-License-Identifier: Apache-2.0 */
/* <utmp.h>: reading the login records. */
#include "models.h"
#include <utmp.h>

void setutent(void) { MAY_SET_ERRNO(); }
void endutent(void) {}
struct utmp *getutent(void) {
  static struct utmp now;
  MAY_SET_ERRNO();
  if (__VERIFIER_nondet_bool())
    return 0;
  __model_bytes(&now, sizeof now); /* the strings need not be terminated */
  return &now;
}
