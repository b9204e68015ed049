/* SPDX-License-Identifier: Apache-2.0 */
/* Bounds checks for tracked arrays (weave/ghost/Arrays.h). */
#include "holes.h"

/*- has */
static int has(WORD begin, WORD room, WORD at, WORD size) {
  return size <= room && at - begin <= room - size;
}

/*- is_base: true if base belongs to the array. A pointer to its start
 * counts only for forward accesses, and one to its end only for backward
 * ones. */
static int is_base(WORD begin, WORD room, WORD base, WORD at) {
  return room && (at < base ? base - begin - 1 : base - begin) < room;
}
