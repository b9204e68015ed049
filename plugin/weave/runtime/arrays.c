/* What is asked of the arrays that have noted where they are (upkeep/Arrays.h). */
#include "holes.h"

/*- has */
static int has(WORD begin, WORD room, WORD at, WORD size) {
  return size <= room && at - begin <= room - size;
}

/*- is_base: from its beginning only forwards, and from its end only backwards. */
static int is_base(WORD begin, WORD room, WORD base, WORD at) {
  return room && (at < base ? base - begin - 1 : base - begin) < room;
}
