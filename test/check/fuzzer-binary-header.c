// The fuzzer satisfies memcmp() with a zero in its operand, a 16-bit field and the case of a switch.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --max-runs 200000 --property division-by-zero %s | grep -x 'violated(division-by-zero)'
#include <stdint.h>
#include <stdio.h>
#include <string.h>
int main(void) {
  struct { char magic[6]; uint16_t version; uint32_t kind; } header;
  if (!fread(&header, sizeof header, 1, stdin) || memcmp(header.magic, "R\0\211F\1\2", 6) || header.version != 0x1234)
    return 1;
  switch (header.kind) {
  case 700: return 2;
  case 9001: return 3;
  case 0x51f4242: return 1 / (header.kind & 1);
  }
}
