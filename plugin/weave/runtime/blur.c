/* SPDX-License-Identifier: Apache-2.0 */
/* CBMC stores a pointer's object in the high bits and its offset in the low
 * bits. Overwriting the low half with zeros may thus leave the pointer valid in
 * CBMC, although it is destroyed on real hardware. */
#include "holes.h"
#define VALID is_valid
#define BYTE any_byte

/*- declarations */
extern int VALID(const void *, WORD);
extern unsigned char BYTE(void);
extern WORD __CPROVER_POINTER_OFFSET(const void *);

/*- blur: a write has ended just before `end`. If it ended inside
 * something that looks like a pointer, make that pointer arbitrary. CBMC
 * simplifies the offset of a known pointer to a constant, but not its address.
 * A test of the address would thus make the whole object symbolic. */
static void blur(unsigned char *end) {
  const WORD rest = __CPROVER_POINTER_OFFSET(end) % sizeof end;
  unsigned char *word = end - rest;
  unsigned long long bits;
  if (rest == 0) return;
  if (!VALID(word, sizeof end)) return;
  bits = *(WORD *)word;
  if (bits >> (8 * sizeof end - 16) && !(bits >> 32 & 0xffff)) word[sizeof end - 1] = BYTE();
}
