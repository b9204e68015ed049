/* SPDX-License-Identifier: Apache-2.0 */
/* Like one-block.c, but tracks every block, for engines that execute the
 * program. A new block replaces any that it overlaps, since the library may
 * have freed those. */
#include "holes.h"
#define OTHERS int SET_may_be_others(WORD at); /* See late-guess.c. */

/*- state */
static struct { WORD at, size; int gone; } SET_block[ROOM]; static unsigned SET_n = 0;

/*- ADD */
static void SET_ADD(void *at, WORD size) {
  unsigned i = 0;
  while (i < SET_n)
    if ((WORD)at - SET_block[i].at < SET_block[i].size || SET_block[i].at - (WORD)at < size)
      SET_block[i] = SET_block[--SET_n];
    else
      i++;
  if (SET_n < ROOM) { SET_block[SET_n].at = (WORD)at; SET_block[SET_n].size = size; SET_block[SET_n++].gone = 0; }
}

/*- REMOVE */
static void SET_REMOVE(WORD at) {
  unsigned i;
  for (i = 0; i < SET_n; i++) if (SET_block[i].at == at) SET_block[i].gone = 1;
}

/*- HAS */
OTHERS static int SET_HAS(WORD at) {
  unsigned i;
  for (i = 0; i < SET_n; i++) if (SET_block[i].at == at) return !SET_block[i].gone;
  return SET_may_be_others(at);
}

/*- WITHIN */
static int SET_WITHIN(WORD base, WORD at, WORD size) {
  unsigned i;
  for (i = 0; i < SET_n; i++)
    if ((base - SET_block[i].at <= SET_block[i].size || at - SET_block[i].at < SET_block[i].size ||
         at + size - 1 - SET_block[i].at < SET_block[i].size) &&
        (SET_block[i].gone || size > SET_block[i].size || at - SET_block[i].at > SET_block[i].size - size))
      return 0;
  return 1;
}
