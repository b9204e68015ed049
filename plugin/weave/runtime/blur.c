/* CBMC keeps the object of a pointer in its first bits, and the offset in the last. So to write 0
   over the last half changes nothing there, where on a machine the pointer is lost. */
#include "holes.h"
#define VALID is_valid
#define BYTE any_byte

/*- declarations */
extern int VALID(const void *, WORD);
extern unsigned char BYTE(void);

/*- blur: a write has ended before `end`. If that is within what looks like a pointer, it may lead anywhere now. */
static void blur(WORD end) {
  unsigned char *word = (unsigned char *)end - end % sizeof end;
  unsigned long long bits;
  if (end % sizeof end == 0 || !VALID(word, sizeof end)) return;
  bits = *(WORD *)word;
  if (bits >> (8 * sizeof end - 16) && !(bits >> 32 & 0xffff)) word[sizeof end - 1] = BYTE();
}
