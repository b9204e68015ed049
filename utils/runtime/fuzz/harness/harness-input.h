/* SPDX-License-Identifier: Apache-2.0 */
/* The fuzzer's input. Any bytes decode to a sequence of calls:
 *
 *   call   = name of the step, 0, the four bytes of tv_call, one field for each draw
 *   field  = number (8 bytes), and for data also its size (2 bytes) and its bytes
 *
 * Integers are little-endian. The number 0 always selects the most ordinary value. */
#ifndef TV_INPUT_H
#define TV_INPUT_H
#include "harness-api.h"

enum {
  TV_MAX_CALLS = 32,
  TV_MAX_FIELDS = 24,
  TV_MAX_DATA = 0xffff,
  TV_MAX_PUMPED = 4 << 20,
  TV_MANY_COPIES = 300000, /* They overflow the stack of a recursive parser. */
  TV_PADDING = 4096
};

struct tv_field {
  uint64_t number;
  const uint8_t *data;
  size_t size;
};
struct tv_call {
  const struct tv_step *step;
  uint8_t repetitions;
  uint8_t stride; /* Is added to the values in each repetition, so that keys differ. */
  uint16_t failing_allocation; /* See TV_FAILURE. */
  struct tv_field fields[TV_MAX_FIELDS];
};
struct tv_sequence {
  unsigned count;
  struct tv_call calls[TV_MAX_CALLS];
};

/* The allocation that fails is the COUNT-th of a call. If SITE is not 0, only those count that come
 * from the SITE-th place that allocates. So a rare allocation can fail after thousands of others.
 */
#define TV_FAILURE(site, count) ((site) << 8 | (count))

/* The low byte of a pointer's number selects NULL or an alias. For data, the other bytes describe a
 * "pump": extra copies of a substring. Pumps make long and deeply nested inputs out of small files.
 */
enum { TV_USE_NULL = 0xff, TV_USE_ALIAS = 0xfe };
#define TV_PUMP(start, length, copies) \
  ((uint64_t)(start) << 8 | (uint64_t)(length) << 24 | (uint64_t)(copies) << 32)
#define TV_PUMP_START(number) ((size_t)((number) >> 8 & 0xffff))
#define TV_PUMP_LENGTH(number) ((size_t)((number) >> 24 & 0xff))
#define TV_PUMP_COPIES(number) ((size_t)((number) >> 32))
#define TV_WITH_COPIES(number, copies) ((uint32_t)(number) | TV_PUMP(0, 0, copies))

/* Returns the step whose name is closest. Avoids strcmp(), whose arguments the fuzzer would add to
 * its dictionary. */
static inline const struct tv_step *tv_step_named(const void *name) {
  unsigned low = 0, high = tv_step_count - 1;
  while (low < high) {
    const unsigned middle = (low + high) / 2;
    const uint8_t *a = (const uint8_t *)tv_steps[middle].name, *b = name;
    while (*a && *a == *b)
      a++, b++;
    if (*a < *b)
      low = middle + 1;
    else
      high = middle;
  }
  return &tv_steps[low];
}

static inline uint64_t tv_read_number(const uint8_t **at, const uint8_t *end, unsigned bytes) {
  uint64_t number = 0;
  for (unsigned i = 0; i < bytes && *at < end; i++)
    number |= (uint64_t)*(*at)++ << 8 * i;
  return number;
}

/* The fields of SEQUENCE point into the input. */
static inline void tv_decode(const uint8_t *at, size_t size, struct tv_sequence *sequence) {
  const uint8_t *end = at + size;
  for (sequence->count = 0; sequence->count < TV_MAX_CALLS; sequence->count++) {
    struct tv_call *call = &sequence->calls[sequence->count];
    const uint8_t *name = at;
    while (at < end && *at)
      at++;
    if (at++ == end)
      return;
    call->step = tv_step_named(name);
    call->repetitions = tv_read_number(&at, end, 1);
    call->stride = tv_read_number(&at, end, 1);
    call->failing_allocation = tv_read_number(&at, end, 2);
    for (unsigned i = 0; call->step->fields[i]; i++) {
      struct tv_field *field = &call->fields[i];
      field->number = tv_read_number(&at, end, 8);
      field->size = call->step->fields[i] == 'd' ? tv_read_number(&at, end, 2) : 0;
      if (field->size > (size_t)(end - at))
        field->size = end - at;
      field->data = at;
      at += field->size;
    }
  }
}

static inline uint8_t *tv_write_number(uint8_t *at, uint64_t number, unsigned bytes) {
  for (unsigned i = 0; i < bytes; i++)
    *at++ = number >> 8 * i;
  return at;
}

/* Returns the size of the encoding. Omits the calls that do not fit. */
static inline size_t tv_encode(const struct tv_sequence *sequence, uint8_t *out, size_t capacity) {
  uint8_t *at = out;
  for (const struct tv_call *call = sequence->calls; call < sequence->calls + sequence->count;
       call++) {
    size_t size = strlen(call->step->name) + 5;
    for (unsigned i = 0; call->step->fields[i]; i++)
      size += 10 + call->fields[i].size;
    if (size > capacity - (at - out))
      break;
    for (const char *name = call->step->name; (*at++ = *name); name++)
      continue;
    *at++ = call->repetitions;
    *at++ = call->stride;
    at = tv_write_number(at, call->failing_allocation, 2);
    for (unsigned i = 0; call->step->fields[i]; i++) {
      const struct tv_field *field = &call->fields[i];
      at = tv_write_number(at, field->number, 8);
      if (call->step->fields[i] == 'd')
        at = tv_write_number(at, field->size, 2);
      if (field->size)
        at = (uint8_t *)memcpy(at, field->data, field->size) + field->size;
    }
  }
  return at - out;
}

/* A project's own entry points are not written for failing allocations. */
static inline int tv_may_fail(const struct tv_step *step) {
  return tv_allocations_fail && !(step->flags & TV_ENTRY);
}

#endif
