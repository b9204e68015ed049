/* What one-guess.c has otherwise where others allocate, too. */
#include "holes.h"
#define OTHERS /* the part "others" */
static int SET_has_it;
int SET_is(WORD at);

/*- state */
static int SET_was_added = 0;

/*- others: what was never added may be a block of somebody else's, as of the C library, if it is neither on
 * the stack nor in a variable. (Only programs that run ask.) */
extern char __executable_start[], _end[];
static int SET_may_be_others(WORD at) {
  return at + (1 << 20) < (WORD)__builtin_frame_address(0) &&
         at - (WORD)__executable_start >= (WORD)(_end - __executable_start);
}

/*- ADD */
static void SET_ADD(void *at, WORD size) { (void)size; if (SET_is((WORD)at)) SET_has_it = SET_was_added = 1; }

/*- HAS */
OTHERS static int SET_HAS(WORD at) { return !SET_is(at) || SET_has_it || (!SET_was_added && SET_may_be_others(at)); }
