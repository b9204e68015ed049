/* SPDX-License-Identifier: Apache-2.0 */
/* A block set that tracks one block until it is removed. The block counts as
 * leaked unless a global variable or a holder points to it. */
#include "holes.h"
#define HOLDERS 8
#define GLOBALS 0 /* True if a global or a holder points to the block. */
#define DROPS     /* Removes the holder at address `at`. */

/*- state */
static WORD SET_at = 0, SET_size; static int SET_kept = 0;

/*- ADD */
static void SET_ADD(void *at, WORD size) {
  if (SET_at == (WORD)at) SET_size = size;
  else if (!SET_at && CHOICE()) { SET_at = (WORD)at; SET_size = size; SET_kept = 0; }
}

/*- REMOVE */
static void SET_REMOVE(WORD at) { if (SET_at == at) SET_at = 0; }

/*- KEEP */
static void SET_KEEP(WORD at) { if (at - SET_at <= SET_size) SET_kept = 1; }

/*- LOST */
static int SET_globals(void);
static int SET_LOST(void) { return SET_at && !SET_kept && !SET_globals(); }

/*- globals */
static int SET_globals(void) { return GLOBALS; }

/*- holders: blocks returned by unknown functions may point to the tracked
 * block. A holder is one of the first few blocks marked with KEEP right
 * after ADD; no other block is searched. */
static struct { void **at; WORD size; } SET_last, SET_holder[HOLDERS]; static unsigned SET_holders = 0;

/*- ADD_TOO */
static void SET_ADD_TOO(void *at, WORD size) { SET_last.at = (void **)at; SET_last.size = size; SET_ADD(at, size); }

/*- KEEP_TOO */
static void SET_KEEP_TOO(WORD at) {
  if (at && at == (WORD)SET_last.at && SET_holders < HOLDERS) SET_holder[SET_holders++] = SET_last;
  SET_last.at = 0;
  SET_KEEP(at);
}

/*- REMOVE_TOO */
static void SET_drop(WORD at);
static void SET_REMOVE_TOO(WORD at) { SET_drop(at); SET_REMOVE(at); }

/*- drop */
static void SET_drop(WORD at) { if (at == (WORD)SET_last.at) SET_last.at = 0; DROPS }
