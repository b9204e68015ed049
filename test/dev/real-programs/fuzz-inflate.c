/* SPDX-License-Identifier: Apache-2.0 */
/* A fuzz target for zlib. It compresses its input, and then inflates both the result and the input
 * itself. */
#include <zlib.h>

int LLVMFuzzerTestOneInput(const unsigned char *data, size_t size) {
  static Bytef packed[1 << 14], restored[1 << 14];
  uLongf packed_size = sizeof packed;
  if (compress(packed, &packed_size, data, size) == Z_OK)
    uncompress(restored, &(uLongf){sizeof restored}, packed, packed_size);
  uncompress(restored, &(uLongf){sizeof restored}, data, size);
  return 0;
}
