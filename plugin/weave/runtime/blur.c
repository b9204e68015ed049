/* CBMC stores a pointer's object in the high bits and its offset in the low
 * bits. Overwriting the low half with zeros may thus leave the pointer valid in
 * CBMC, although it is destroyed on real hardware. */
#include "holes.h"
#define VALID is_valid
#define BYTE any_byte

/*- declarations */
extern int VALID(const void *, WORD);
extern unsigned char BYTE(void);

/*- blur: a write has ended just before `end`. If it ended inside
 * something that looks like a pointer, make that pointer arbitrary. */
static void blur(WORD end) {
  unsigned char *word = (unsigned char *)end - end % sizeof end;
  unsigned long long bits;
  if (end % sizeof end == 0 || !VALID(word, sizeof end)) return;
  bits = *(WORD *)word;
  if (bits >> (8 * sizeof end - 16) && !(bits >> 32 & 0xffff)) word[sizeof end - 1] = BYTE();
}
