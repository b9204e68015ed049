/* SPDX-License-Identifier: Apache-2.0 */
/* A block set without state, for verifiers that test pointer validity
 * themselves. */
#include "holes.h"
#define VALID is_valid

/*- state */
extern int VALID(const void *, WORD);

/*- ADD */
static void SET_ADD(void *at, WORD size) { (void)at; (void)size; }

/*- REMOVE */
static void SET_REMOVE(WORD at) { (void)at; }
