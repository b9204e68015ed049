/* SPDX-License-Identifier: Apache-2.0 */
/* A block set that tracks one block, chosen nondeterministically when it is
 * added. The block is still tracked after its removal, until a new block
 * overlaps it. */
#include "holes.h"
_Bool __VERIFIER_nondet_bool(void);

/*- state */
LINKAGE WORD SET_at, SET_size; LINKAGE int SET_chosen = 0, SET_gone = 0;

/*- ADD */
static void SET_ADD(void *at, WORD size) {
  if (SET_chosen && SET_gone && ((WORD)at - SET_at < SET_size || SET_at - (WORD)at < size)) SET_chosen = 0;
  if (!SET_chosen && __VERIFIER_nondet_bool()) { SET_chosen = 1; SET_gone = 0; SET_at = (WORD)at; SET_size = size; }
}

/*- REMOVE */
static void SET_REMOVE(WORD at) { if (SET_chosen && at == SET_at) SET_gone = 1; }

/*- WITHIN */
static int SET_WITHIN(WORD base, WORD at, WORD size) {
  if (!SET_chosen || !(base - SET_at <= SET_size || at - SET_at < SET_size || at + size - 1 - SET_at < SET_size))
    return 1;
  return !SET_gone && size <= SET_size && at - SET_at <= SET_size - size;
}
