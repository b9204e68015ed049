// The example rule accepts a correct use of the real library, and rejects each fault.
// REQUIRES: zlib
// RUN: %python %S/Inputs/faults.py %transver %clang %S/../../docs/examples/rules/zlib-stream.ia %s %t -lz
#include <stdlib.h>
#include <zlib.h>
int main(int argc, char **argv) {
  const int fault = atoi(argv[1]);
  Bytef text[] = "text", packed[64], back[8];
  z_stream s = {0};
  if (deflateInit(&s, 99) == Z_OK) return 1;
  deflateInit2(&s, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
  s.next_in = text, s.avail_in = sizeof text, s.next_out = packed, s.avail_out = sizeof packed;
  deflate(&s, Z_NO_FLUSH);
  deflate(&s, Z_FINISH);
  if (fault != 1) deflateReset(&s);
  deflate(&s, Z_NO_FLUSH);
  if (fault != 2) deflateEnd(&s);
  if (fault == 3) deflate(&s, Z_FINISH);
  inflateInit(&s);
  s.next_in = packed, s.avail_in = sizeof packed, s.next_out = back, s.avail_out = sizeof back;
  const int result = inflate(&s, Z_FINISH);
  if (fault == 4) deflateEnd(&s);
  if (fault != 5) inflateEnd(&s);
  return result != Z_STREAM_END;
}
