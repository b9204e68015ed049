/* SPDX-License-Identifier: Apache-2.0 */
#include "mutator.h"

#define TV_SUPERVISED
#define TV_SHARED
#define TV_NEXT_VARIANT next_variant
#define TV_MAY_BE_SLOW may_be_slow
#include "../harness/harness-mutator.h"

int replace_range(struct tv_field *field, size_t at, size_t old_size, const uint8_t *text,
                  size_t size) {
  static uint8_t data[TV_MAX_DATA];
  if (field->size - old_size + size > sizeof data)
    return 0;
  memcpy(data, field->data, at);
  memcpy(data + at, text, size);
  memcpy(data + at + size, field->data + at + old_size, field->size - at - old_size);
  *field = (struct tv_field){field->number & ~(uint64_t)0xff, data, field->size - old_size + size};
  return 1;
}
