/* SPDX-License-Identifier: Apache-2.0 */
/* A workload for zlib: compresses the start of a file at a fast and at the default level, and
 * restores it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

int main(int argc, char **argv) {
  enum { CAPACITY = 6 << 20 };
  FILE *file = argc == 2 ? fopen(argv[1], "rb") : NULL;
  if (!file)
    return 2;
  Bytef *text = malloc(CAPACITY), *packed = malloc(compressBound(CAPACITY)),
        *restored = malloc(CAPACITY);
  const uLong size = fread(text, 1, CAPACITY, file);
  for (int level = 1; level <= 6; level += 5) {
    uLongf packed_size = compressBound(size), restored_size = size;
    if (compress2(packed, &packed_size, text, size, level) != Z_OK ||
        uncompress(restored, &restored_size, packed, packed_size) != Z_OK ||
        memcmp(text, restored, size) != 0)
      abort();
    printf("%lu %lx\n", packed_size, crc32(0, restored, size));
  }
  free(text);
  free(packed);
  free(restored);
  return fclose(file);
}
