/* SPDX-License-Identifier: Apache-2.0 */
/* The fuzzer's input, and the values that steps draw from it. Any bytes decode to a sequence of
 * calls:
 *
 *   call   = name of the step, 0, the four bytes of tv_call, one field for each draw
 *   field  = number (8 bytes), and for data also its size (2 bytes) and its bytes
 *
 * Integers are little-endian. The number 0 always selects the most ordinary value. */
#include "harness-heap.h"

enum {
  TV_MAX_CALLS = 32,
  TV_MAX_FIELDS = 24,
  TV_MAX_DATA = 0xffff,
  TV_MAX_PUMPED = 4 << 20,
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
static const struct tv_step *tv_step_named(const void *name) {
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

static uint64_t tv_read_number(const uint8_t **at, const uint8_t *end, unsigned bytes) {
  uint64_t number = 0;
  for (unsigned i = 0; i < bytes && *at < end; i++)
    number |= (uint64_t)*(*at)++ << 8 * i;
  return number;
}

/* The fields of SEQUENCE point into the input. */
static void tv_decode(const uint8_t *at, size_t size, struct tv_sequence *sequence) {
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

static uint8_t *tv_write_number(uint8_t *at, uint64_t number, unsigned bytes) {
  for (unsigned i = 0; i < bytes; i++)
    *at++ = number >> 8 * i;
  return at;
}

/* Returns the size of the encoding. Omits the calls that do not fit. */
static size_t tv_encode(const struct tv_sequence *sequence, uint8_t *out, size_t capacity) {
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

static const struct tv_call *tv_current;
static unsigned tv_fields_drawn;
static unsigned tv_variation;
static size_t tv_latest_count, tv_pumped_size;
static FILE *tv_files[64];
static unsigned tv_file_count;
static int tv_is_unavailable; /* The current step lacks an argument. */

static struct tv_field tv_next_field(void) {
  static const struct tv_field none = {0, NULL, 0};
  return tv_current->step->fields[tv_fields_drawn] ? tv_current->fields[tv_fields_drawn++] : none;
}

static int64_t tv_drawn(int64_t value) {
  TV_TRACE("integer %lld", (long long)value);
  return value;
}

int64_t tv_integer(int64_t least, int64_t most) {
  const uint64_t number = tv_next_field().number + tv_variation, span = (uint64_t)most - least + 1;
  return tv_drawn(span ? least + (number - least) % span : number);
}

uint64_t tv_size(uint64_t most) {
  const uint64_t size = tv_next_field().number & most;
  return tv_drawn(size < 1u << 28 ? size % (TV_PADDING + 1) : size);
}

uint64_t tv_flags(uint64_t mask) { return tv_drawn(tv_next_field().number & mask); }

size_t tv_count(void) { return tv_drawn(tv_latest_count); }

double tv_real(void) {
  union {
    uint64_t bits;
    double real;
  } value = {tv_next_field().number};
  if ((int64_t)value.bits == (int32_t)value.bits || !__builtin_isfinite(value.real))
    value.real = (int32_t)value.bits / 4.0;
  TV_TRACE("real %.17g", value.real);
  return value.real;
}

static int tv_selects_null(struct tv_field field, int flags) {
  if (!(flags & TV_NULLABLE) || (uint8_t)field.number != TV_USE_NULL)
    return 0;
  TV_TRACE("null");
  tv_latest_count = 0;
  return 1;
}

static uint8_t *tv_buffer(size_t size, int flags) {
  /* Sanitizers allow access to one byte of an empty allocation, so an empty buffer is the end of a
   * block. */
  const size_t offset = size ? 0 : 16;
  uint8_t *buffer = tv_track(TV_NEXT(calloc)(1, offset + size), offset + size, TV_BY_HARNESS, 0);
  tv_blocks[tv_block_count].is_data = 1;
  tv_blocks[tv_block_count].is_guessed = (flags & TV_GUESSED) != 0;
  TV_TRACE("buffer %zu", size);
  return buffer + offset;
}

/* Returns a buffer with the pumped data of FIELD, followed by PADDING zero bytes. */
static void *tv_expand(struct tv_field field, size_t element_size, size_t padding, int flags) {
  size_t start = TV_PUMP_START(field.number), length = TV_PUMP_LENGTH(field.number);
  size_t copies = TV_PUMP_COPIES(field.number);
  field.size -= field.size % element_size;
  if (!length || length % element_size || start + length > field.size ||
      copies > (TV_MAX_PUMPED - tv_pumped_size) / length)
    start = length = copies = 0;
  const size_t extra = length * copies;
  uint8_t *buffer = tv_buffer(field.size + extra + padding, flags);
  tv_pumped_size += extra;
  tv_latest_count = (field.size + extra) / element_size;
  if (!field.size)
    return buffer;
  memcpy(buffer, field.data, field.size);
  if (tv_variation && buffer[0])
    buffer[0] = 1 + (buffer[0] - 1 + tv_variation) % 255;
  TV_TRACE("data %zu %zu %zu %s", start, length, copies, hex(buffer, field.size));
  if (extra)
    memmove(buffer + start + extra, buffer + start, field.size - start);
  for (size_t i = start + length; i < start + extra; i++)
    buffer[i] = buffer[i - length];
  return buffer;
}

static void *tv_data(struct tv_field field, size_t element_size, int flags) {
  if (tv_selects_null(field, flags))
    return NULL;
  const size_t padding = flags & TV_GUESSED ? TV_PADDING : flags & TV_TERMINATED ? element_size : 0;
  return tv_expand(field, element_size, padding, flags);
}

void *tv_input(size_t element_size, int flags) {
  return tv_data(tv_next_field(), element_size, flags);
}

void *tv_string_or(const void *member, int flags) {
  struct tv_field field = tv_next_field();
  const struct tv_block *b =
      &tv_blocks[(uint8_t)field.number == TV_USE_ALIAS ? tv_block_at((uintptr_t)member) : 0];
  if (member && b->begin == (uintptr_t)member && memchr(member, 0, b->size)) {
    TV_TRACE("alias");
    return (void *)member;
  }
  if (field.size)
    field.size = strnlen((const char *)field.data, field.size);
  return tv_data(field, 1, flags | TV_TERMINATED);
}

void *tv_string(int flags) { return tv_string_or(NULL, flags); }

void *tv_element(void) {
  const uint8_t key = 1 + (tv_next_field().number + 'a' - 1) % 255;
  return tv_expand((struct tv_field){0, &key, 1}, 1, 63, TV_GUESSED);
}

void *tv_output(size_t element_size, int flags) {
  const struct tv_field field = tv_next_field();
  if (tv_selects_null(field, flags))
    return NULL;
  tv_latest_count = field.number % 1024 ? field.number % 1024 : element_size > 4 ? 32 : 256;
  return tv_buffer(tv_latest_count * element_size, flags);
}

void *tv_zeroed(size_t size, int flags) {
  return flags & TV_NULLABLE && tv_selects_null(tv_next_field(), flags) ? NULL
                                                                        : tv_buffer(size, flags);
}

FILE *tv_stream(int flags) {
  const void *data = tv_input(1, TV_TERMINATED);
  FILE *file = tv_file_count < sizeof tv_files / sizeof *tv_files ? TV_TEMPORARY_FILE() : NULL;
  tv_is_unavailable |= !file;
  if (!file)
    return NULL;
  fwrite(data, 1, tv_latest_count, file);
  rewind(file);
  if (!(flags & TV_FREED))
    tv_files[tv_file_count++] = file;
  return file;
}

char *tv_path(void) {
  static char paths[sizeof tv_files / sizeof *tv_files][32];
  FILE *file = tv_stream(0);
  if (!file)
    return NULL;
  snprintf(paths[tv_file_count - 1], sizeof *paths, "/proc/self/fd/%d", fileno(file));
  return paths[tv_file_count - 1];
}
