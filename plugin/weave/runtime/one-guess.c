/* SPDX-License-Identifier: Apache-2.0 */
/* A block set that tracks one address, guessed before the first insertion. */
#include "holes.h"

/*- state */
LINKAGE WORD SET_guess; LINKAGE int SET_guessed = 0, SET_has_it = 0;
static int SET_is(WORD at) {
  if (!SET_guessed) { SET_guessed = 1; SET_guess = (WORD)ADDRESS(); }
  return at == SET_guess;
}

/*- ADD */
static void SET_ADD(void *at, WORD size) { (void)size; if (SET_is((WORD)at)) SET_has_it = 1; }

/*- REMOVE */
static void SET_REMOVE(WORD at) { if (SET_is(at)) SET_has_it = 0; }

/*- HAS */
static int SET_HAS(WORD at) { return !SET_is(at) || SET_has_it; }
