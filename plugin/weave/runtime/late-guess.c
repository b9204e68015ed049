/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces parts of one-guess.c if uninstrumented code may also allocate. */
#include "holes.h"
#define OTHERS /* The part "others". */
static int SET_has_it;
int SET_is(WORD at);

/*- state */
static int SET_was_added = 0;

/*- others: an address that was never added may belong to a block
 * allocated elsewhere, such as in the C library, unless it is on the stack
 * or in a static variable. Used only in executed programs. */
extern char __executable_start[], _end[];
static int SET_may_be_others(WORD at) {
  return at + (1 << 20) < (WORD)__builtin_frame_address(0) &&
         at - (WORD)__executable_start >= (WORD)(_end - __executable_start);
}

/*- ADD */
static void SET_ADD(void *at, WORD size) { (void)size; if (SET_is((WORD)at)) SET_has_it = SET_was_added = 1; }

/*- HAS */
OTHERS static int SET_HAS(WORD at) { return !SET_is(at) || SET_has_it || (!SET_was_added && SET_may_be_others(at)); }
