/* SPDX-License-Identifier: Apache-2.0 */
/* A structure-aware mutator for libFuzzer. It edits the sequence of calls, as Hopper does (Chen et
 * al., CCS 2023), and leaves the contents of each argument to libFuzzer's own mutations and
 * comparison tracing. */
#include "harness-input.h"

/* Hooks for the supervisor of `transver check`. */
#ifndef TV_SUPERVISED
#define TV_SHARED static
#define TV_NEXT_VARIANT(sequence) 0
#define TV_MAY_BE_SLOW() (tv_random(32) == 0)
#endif

__attribute__((weak)) size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t capacity);

enum { TV_MODERATE_COPIES = 5000, TV_SHORT_PUMP = 128 };

static uint64_t tv_random_state;
TV_SHARED int tv_keeps_calls; /* Only the arguments are mutated. */

TV_SHARED unsigned tv_random(size_t bound) {
  tv_random_state = tv_random_state * 6364136223846793005u + 1442695040888963407u;
  return (tv_random_state >> 33) % bound;
}

static uint64_t tv_mutate_number(uint64_t number) {
  switch (tv_random(10)) {
  case 0:
    return 0;
  case 1:
    return -(uint64_t)(1 + tv_random(2) * tv_random(20));
  case 2:
    return ((uint64_t)1 << (tv_random(2) ? tv_random(64) : (8u << tv_random(4)) - 1)) +
           tv_random(3) - 1;
  case 3:
    return number + tv_random(5) - 2;
  case 4:
  case 5:
    return number ^ 1u << tv_random(16);
  case 6:
  case 7: {
    const size_t size = 4 << tv_random(2);
    LLVMFuzzerMutate((uint8_t *)&number, size, size);
    return number;
  }
  default:
    return tv_random(4 << tv_random(5));
  }
}

/* Returns a value near an end of the signed or unsigned range of an integer of that size. */
TV_SHARED uint64_t tv_boundary(unsigned bytes) {
  const uint64_t distance = tv_random(2) * tv_random(16);
  return (tv_random(3) ? 0 : (uint64_t)1 << (8 * bytes - 1)) +
         (tv_random(2) ? distance : ~distance);
}

TV_SHARED void tv_store_integer(uint8_t *at, uint64_t value, unsigned bytes, int is_big_endian) {
  tv_write_number(at, is_big_endian ? __builtin_bswap64(value) >> (64 - 8 * bytes) : value, bytes);
}

static void tv_mutate_pump(struct tv_field *field) {
  if (TV_PUMP_COPIES(field->number) && tv_random(2)) {
    const size_t copies =
        TV_MAY_BE_SLOW() ? TV_MANY_COPIES : TV_PUMP_COPIES(field->number) + tv_random(3) - 1;
    field->number = TV_WITH_COPIES(field->number, copies);
    return;
  }
  const size_t start = tv_random(field->size), rest = field->size - start,
               most = 1u << tv_random(5);
  const size_t copies = tv_random(8) || !TV_MAY_BE_SLOW() ? tv_random(10u << tv_random(6))
                        : tv_random(4)                    ? tv_random(TV_MODERATE_COPIES)
                                                          : TV_MANY_COPIES;
  field->number = TV_PUMP(start, 1 + tv_random(rest < most ? rest : most), copies);
}

/* Returns a random field of one of the KINDS, or NULL. It is rarely a command line, which most
 * mutations make invalid. */
TV_SHARED struct tv_field *tv_pick_field(struct tv_sequence *sequence, const char kinds[2]) {
  struct tv_field *field = NULL;
  unsigned count = 0;
  for (struct tv_call *call = sequence->calls; call < sequence->calls + sequence->count; call++)
    for (unsigned i = 0; call->step->fields[i]; i++)
      if ((call->step->fields[i] == kinds[0] || call->step->fields[i] == kinds[1]) &&
          !(i && call->step->flags & TV_PROGRAM && tv_random(8)) && !tv_random(++count))
        field = &call->fields[i];
  return field;
}

static int tv_has_short_pump(struct tv_field field) {
  return TV_PUMP_LENGTH(field.number) * TV_PUMP_COPIES(field.number) <= TV_SHORT_PUMP;
}

/* Copies the data of FIELD to OUT. Expands a short pump, so that each of its bytes can be mutated.
 */
static void tv_unpack(struct tv_field *field, uint8_t out[TV_MAX_DATA]) {
  const size_t start = TV_PUMP_START(field->number), length = TV_PUMP_LENGTH(field->number);
  size_t extra = 0;
  if (tv_has_short_pump(*field) && start + length <= field->size &&
      field->size + TV_SHORT_PUMP <= TV_MAX_DATA) {
    extra = length * TV_PUMP_COPIES(field->number);
    field->number = 0;
  }
  field->size += extra;
  if (!extra && field->size)
    memmove(out, field->data, field->size);
  for (size_t i = 0; extra && i < field->size; i++)
    out[i] = field->data[i < start           ? i
                         : i < start + extra ? start + (i - start) % length
                                             : i - extra];
}

TV_SHARED int tv_is_binary(struct tv_field field) {
  return field.size > 16 && memchr(field.data, 0, field.size);
}

static int tv_mutate_data(struct tv_sequence *sequence) {
  static uint8_t data[TV_MAX_DATA];
  struct tv_field *field = tv_pick_field(sequence, "d");
  const unsigned choice = tv_random(48);
  if (!field)
    return 0;
  /* A parser is explored fastest without the calls that use its result. */
  if (field < sequence->calls[1].fields && sequence->calls[0].step->flags & TV_PARSER &&
      tv_random(2))
    sequence->count = 1;
  if (sequence->calls[0].step->flags & TV_PROGRAM && field != sequence->calls[0].fields &&
      field->size < 200 && choice % 2) {
    const char option[] = {'-', "aA"[tv_random(2)] + tv_random(26), ' ', '1', ' '};
    const size_t size = tv_random(3) ? 3 : sizeof option;
    memcpy(data + size, field->data, field->size);
    memcpy(data, option, size);
    *field = (struct tv_field){0, data, field->size + size};
  } else if (choice == 0 || (choice > 44 && sequence->count > 1)) {
    field->number = tv_random(2) ? TV_USE_NULL : TV_USE_ALIAS;
  } else if (choice == 1) {
    *field = *tv_pick_field(sequence, "d");
    field->number = 0;
  } else if (choice < 4 && field->size) {
    field->size = tv_random(field->size);
  } else if (choice < 7 && field->size) {
    tv_mutate_pump(field);
  } else if (choice < 19 && tv_is_binary(*field)) {
    /* A binary format has lengths and offsets, which an insertion would invalidate. */
    const unsigned bytes = 1 << tv_random(3 + tv_random(2));
    tv_unpack(field, data);
    tv_store_integer(data + tv_random(field->size - bytes + 1), tv_boundary(bytes), bytes,
                     tv_random(2));
    field->data = data;
  } else {
    data[0] = 'a';
    tv_unpack(field, data);
    const size_t capacity = field->size + field->size / 8 + (tv_random(8) ? 12 : 80);
    field->size = LLVMFuzzerMutate(data, field->size + !field->size,
                                   capacity < sizeof data ? capacity : sizeof data);
    field->data = data;
    field->number &= ~(uint64_t)0xff;
  }
  return 1;
}

TV_SHARED int tv_insert_call(struct tv_sequence *sequence, unsigned at, struct tv_call call) {
  if (sequence->count == TV_MAX_CALLS)
    return 0;
  memmove(&sequence->calls[at + 1], &sequence->calls[at], (sequence->count++ - at) * sizeof call);
  sequence->calls[at] = call;
  return 1;
}

TV_SHARED void tv_remove_call(struct tv_sequence *sequence, unsigned at) {
  memmove(&sequence->calls[at], &sequence->calls[at + 1],
          (--sequence->count - at) * sizeof *sequence->calls);
}

static unsigned tv_count_needs(const struct tv_step *step, int type) {
  unsigned count = 0;
  for (unsigned i = 0; i < TV_MAX_OBJECT_ARGUMENTS; i++)
    count += step->needs[i] == type;
  return count;
}

/* Returns a random step that needs TYPE, or one that produces it. That rarely needs it too, as the
 * constructor of a child node does. May return NULL. */
static const struct tv_step *tv_pick_step(int type, int is_producer) {
  const struct tv_step *picked = NULL;
  const unsigned allowed = is_producer && !tv_random(4);
  unsigned count = 0;
  for (const struct tv_step *step = tv_steps; step < tv_steps + tv_step_count; step++)
    if ((is_producer ? step->produces == type && tv_count_needs(step, type) <= allowed
                     : tv_count_needs(step, type) > 0) &&
        !tv_random(++count))
      picked = step;
  return picked;
}

/* Inserts a call of STEP at position AT, after calls that produce the objects it lacks. SAMPLE is
 * data for their arguments. Returns the position after the call. */
TV_SHARED unsigned tv_insert_step(struct tv_sequence *sequence, unsigned at,
                                  const struct tv_step *step, struct tv_field sample,
                                  unsigned depth) {
  if (!step || depth > 3)
    return at;
  for (unsigned i = 0; i < TV_MAX_OBJECT_ARGUMENTS && step->needs[i]; i++) {
    unsigned available = 0;
    for (unsigned j = 0; j < at; j++)
      available += sequence->calls[j].step->produces == step->needs[i];
    if (available < tv_count_needs(step, step->needs[i]) || (i && !tv_random(4)))
      at = tv_insert_step(sequence, at, tv_pick_step(step->needs[i], 1), sample, depth + 1);
  }
  struct tv_call call = {.step = step};
  for (unsigned i = 0; step->fields[i]; i++)
    if (step->fields[i] == 'd')
      call.fields[i] =
          tv_random(4) ? sample
                       : (struct tv_field){TV_USE_ALIAS, (const uint8_t *)"ab", 1 + tv_random(2)};
    else if (!tv_random(3))
      call.fields[i].number = tv_random(8);
  return at + tv_insert_call(sequence, at, call);
}

static int tv_is_isolated(const struct tv_step *step) {
  return !step->needs[0] && !step->produces && !(step->flags & TV_STATEFUL);
}

/* Returns the index of the first data field of STEP, or -1. */
static int tv_data_index(const struct tv_step *step) {
  for (int i = 0; step->fields[i]; i++)
    if (step->fields[i] == 'd')
      return i;
  return -1;
}

/* Passes the data of CALL to a random step with the same kind of result. Wrappers of one parser
 * share their coverage, but only one of them may accept unterminated input. */
TV_SHARED int tv_switch_reader(struct tv_call *call) {
  const struct tv_step *picked = call->step;
  unsigned count = 0;
  if (tv_data_index(call->step) < 0 || call->step->flags & TV_PROGRAM)
    return 0;
  for (const struct tv_step *step = tv_steps; step < tv_steps + tv_step_count; step++)
    if (step->flags & TV_PARSER && !((step->flags ^ call->step->flags) & TV_ENTRY) &&
        step->produces == call->step->produces && step->needs[0] == call->step->needs[0] &&
        !tv_random(++count))
      picked = step;
  if (picked == call->step)
    return 0;
  const struct tv_field data = call->fields[tv_data_index(call->step)];
  *call = (struct tv_call){.step = picked};
  call->fields[tv_data_index(picked)] = data;
  return 1;
}

TV_SHARED int tv_is_repeatable(const struct tv_step *step) {
  return step->flags & TV_UPDATES || (step->flags & TV_STATEFUL && !step->produces);
}

/* Adds a call that uses the result of an earlier one or, if RESTARTS, replaces the whole sequence.
 */
static int tv_add_step(struct tv_sequence *sequence, int restarts) {
  const struct tv_field *data = tv_pick_field(sequence, "d");
  const struct tv_field sample = data ? *data : (struct tv_field){0, NULL, 0};
  const struct tv_step *step = &tv_steps[tv_random(tv_step_count)];
  if (restarts) {
    sequence->count = 0;
    return tv_insert_step(sequence, 0, step, sample, 0) != 0;
  }
  const unsigned after = tv_random(sequence->count);
  const struct tv_step *earlier = sequence->calls[after].step;
  const int type = earlier->produces ? earlier->produces : earlier->needs[0];
  if (tv_is_isolated(earlier))
    return 0;
  const unsigned at = tv_random(2) ? sequence->count : after + 1;
  const unsigned end = tv_insert_step(sequence, at, type ? tv_pick_step(type, 0) : step, sample, 0);
  /* The new call may reset or copy the object, which only another use will show. */
  if (end != at && sequence->calls[at - 1].step->needs[0] && !tv_random(3))
    tv_insert_call(sequence, end, sequence->calls[at - 1]);
  return end != at;
}

/* Inserts a call before or after another, with the same data and a similar name. Such functions
 * often share a part of the object, as set_attribute() and clear_attribute() do. */
static int tv_add_neighbor(struct tv_sequence *sequence) {
  enum { DISTANCE = 8 };
  const unsigned at = tv_random(sequence->count);
  const struct tv_call call = sequence->calls[at];
  const unsigned index = call.step - tv_steps + tv_random(2 * DISTANCE + 1) - DISTANCE,
                 place = at + tv_random(2);
  const int data = tv_data_index(call.step);
  const struct tv_field sample = data < 0 ? (struct tv_field){0, NULL, 0} : call.fields[data];
  return index < tv_step_count && call.step->needs[0] &&
         tv_count_needs(&tv_steps[index], call.step->needs[0]) &&
         tv_insert_step(sequence, place, &tv_steps[index], sample, 0) != place;
}

/* Appends a reset of the object that the call AT uses, and that call again. What the reset leaves
 * behind takes no branch of its own, so coverage would not lead there one call at a time. */
TV_SHARED int tv_reuse_object(struct tv_sequence *sequence, unsigned at) {
  const struct tv_call call = sequence->calls[at];
  const struct tv_step *reset = NULL;
  unsigned count = 0;
  for (const struct tv_step *step = tv_steps; step < tv_steps + tv_step_count; step++)
    if (step->flags & TV_RESETS && step->needs[0] == call.step->needs[0] && !tv_random(++count))
      reset = step;
  if (!reset || !call.step->needs[0] || sequence->count + 2 > TV_MAX_CALLS)
    return 0;
  struct tv_call between = {.step = reset};
  for (unsigned i = 0; reset->fields[i]; i++)
    between.fields[i].number = reset->fields[i] == 'd' ? TV_USE_NULL : 0;
  tv_insert_call(sequence, sequence->count, between);
  tv_insert_call(sequence, sequence->count, call);
  return 1;
}

static unsigned tv_random_failure(void) {
  const unsigned number = 1 + tv_random(2 << tv_random(6));
  return tv_random(2) ? TV_FAILURE(0, number)
                      : TV_FAILURE(number, 1 + tv_random(2 << tv_random(3)));
}

/* Returns 0 if the chosen mutation does not apply. */
static int tv_mutate_once(struct tv_sequence *sequence) {
  const unsigned choice = tv_random(100);
  if (!sequence->count || (choice < 2 && tv_step_count > 1 && !tv_keeps_calls))
    return tv_add_step(sequence, 1);
  if (choice < 6)
    return tv_switch_reader(&sequence->calls[tv_random(sequence->count)]);
  if (choice < 52)
    return tv_mutate_data(sequence);
  if (choice < 68)
    return tv_keeps_calls ? tv_mutate_data(sequence)
                          : (choice < 59 && tv_add_neighbor(sequence)) || tv_add_step(sequence, 0);
  if (choice < 82) {
    struct tv_field *field = tv_pick_field(sequence, choice < 78 ? "i" : "o");
    if (field)
      field->number = choice < 78 ? tv_mutate_number(field->number) : (uint8_t)(tv_random(6) - 1);
    return field != NULL;
  }
  const unsigned at = tv_random(sequence->count);
  struct tv_call *call = &sequence->calls[at];
  if (choice < 86)
    return tv_may_fail(call->step) && (call->failing_allocation = tv_random_failure());
  if (tv_is_isolated(call->step) || tv_keeps_calls)
    return 0;
  if (choice < 90) {
    call->stride = tv_random(3) ? tv_random(2) : tv_random(256);
    return tv_is_repeatable(call->step) &&
           (call->repetitions = tv_random(tv_random(16) ? 8 << tv_random(3) : 256));
  }
  if (choice < 92)
    return tv_insert_call(sequence, at + tv_random(sequence->count - at + 1), *call);
  if (choice < 95 && tv_reuse_object(sequence, at))
    return 1;
  if (sequence->count == 1)
    return 0;
  tv_remove_call(sequence, at);
  return 1;
}

TV_SHARED void tv_mutate(struct tv_sequence *sequence) {
  for (int attempts = 100; attempts && !tv_mutate_once(sequence);)
    attempts--;
}

static struct tv_sequence *tv_begin_mutation(const uint8_t *data, size_t size, unsigned seed) {
  static struct tv_sequence sequence;
  tv_random_state = tv_random_state * 31 + seed;
  tv_decode(data, size, &sequence);
  /* Keep the descendants of an expensive input cheap, and let them get past a failed allocation. */
  for (struct tv_call *call = sequence.calls; call < sequence.calls + sequence.count; call++) {
    if (call->failing_allocation && !tv_random(4))
      call->failing_allocation = 0;
    if (call->repetitions > 8 + tv_random(64))
      call->repetitions /= 4;
    for (unsigned i = 0; call->step->fields[i]; i++)
      if (call->step->fields[i] == 'd' && !tv_has_short_pump(call->fields[i]) &&
          TV_PUMP_COPIES(call->fields[i].number) > 16 + tv_random(400))
        call->fields[i].number = TV_WITH_COPIES(call->fields[i].number, 1 + tv_random(8));
  }
  return &sequence;
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t capacity, unsigned seed) {
  static uint8_t encoded[2 * TV_MAX_DATA];
  struct tv_sequence *sequence = tv_begin_mutation(data, size, seed);
  if (!TV_NEXT_VARIANT(sequence))
    tv_mutate(sequence);
  size = tv_encode(sequence, encoded, capacity < sizeof encoded ? capacity : sizeof encoded);
  memcpy(data, encoded, size);
  return size;
}

/* Replaces the end of the data of TO, or all of it, by the data of FROM. */
static void tv_splice(struct tv_field *to, struct tv_field from) {
  static uint8_t data[TV_MAX_DATA];
  /* Parts of samples combine well if the format is a sequence of records or statements. */
  if (tv_keeps_calls && tv_random(4)) {
    const size_t skipped = tv_random(from.size + 1);
    from = (struct tv_field){0, from.data + skipped, from.size - skipped};
  }
  const size_t kept = (tv_keeps_calls || tv_random(2)) && to->size + from.size <= sizeof data
                          ? tv_random(to->size + 1)
                          : 0;
  memcpy(data, to->data, kept);
  memcpy(data + kept, from.data, from.size);
  *to = (struct tv_field){0, data, kept + from.size};
}

/* Adds data or calls of OTHER to SEQUENCE. Returns 0 if they have nothing in common. */
TV_SHARED int tv_cross_over(struct tv_sequence *sequence, struct tv_sequence *other) {
  struct tv_field *to = tv_pick_field(sequence, "d"), *from = tv_pick_field(other, "d");
  if (to && from && tv_random(tv_keeps_calls ? 3 : 2))
    return tv_splice(to, *from), 1;
  if (!sequence->count || !other->count || !other->calls[0].step->produces ||
      other->calls[0].step->produces != sequence->calls[0].step->produces)
    return 0;
  /* Directly after the constructor, they set up a state for the other calls. */
  const int goes_first = other->count > 1 && tv_random(2);
  for (unsigned i = goes_first ? 1 : tv_random(other->count); i < other->count; i++)
    tv_insert_call(sequence, goes_first ? i : sequence->count, other->calls[i]);
  return 1;
}

size_t LLVMFuzzerCustomCrossOver(const uint8_t *data, size_t size, const uint8_t *other_data,
                                 size_t other_size, uint8_t *out, size_t capacity, unsigned seed) {
  static struct tv_sequence other;
  /* libFuzzer would use this function for every second mutation. */
  if (seed % 16)
    return 0;
  struct tv_sequence *sequence = tv_begin_mutation(data, size, seed);
  tv_decode(other_data, other_size, &other);
  return tv_cross_over(sequence, &other) ? tv_encode(sequence, out, capacity) : 0;
}
