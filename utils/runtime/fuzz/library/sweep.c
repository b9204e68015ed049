/* SPDX-License-Identifier: Apache-2.0 */
#include "sweep.h"
#include "mutator.h"

enum { SWEPT_CALLS = 4, SWEPT_PREFIXES = 128, SWEPT_ALLOCATIONS = 10 };

/* `number` counts the variants that have been tried. */
static struct tv_field sweep_queue[SWEEP_CAPACITY];
unsigned sweep_count;

/* A ring, in which `number` counts the places that have failed. */
static struct tv_field failure_queue[SWEEP_CAPACITY];
static unsigned failure_head, failure_tail;
static int is_failure_running;

static struct tv_field copy_input(const uint8_t *data, size_t size) {
  return (struct tv_field){0, memcpy(malloc(size), data, size), size};
}

void enqueue_sweep(const uint8_t *data, size_t size) {
  if (sweep_count < SWEEP_CAPACITY)
    sweep_queue[sweep_count++] = copy_input(data, size);
  if (tv_allocations_fail && failure_tail - failure_head < SWEEP_CAPACITY)
    failure_queue[failure_tail++ % SWEEP_CAPACITY] = copy_input(data, size);
}

static void drop_failure_input(void) {
  free((void *)failure_queue[failure_head++ % SWEEP_CAPACITY].data);
}

int take_failure_variant(struct tv_sequence *sequence) {
  static struct tv_sequence variant;
  for (; failure_head != failure_tail; drop_failure_input()) {
    struct tv_field *input = &failure_queue[failure_head % SWEEP_CAPACITY];
    tv_decode(input->data, input->size, &variant);
    struct tv_call *last = &variant.calls[variant.count ? variant.count - 1 : 0];
    if (!variant.count || !tv_may_fail(last->step) || ++input->number > UINT8_MAX)
      continue;
    last->failing_allocation = TV_FAILURE(input->number, 1);
    *sequence = variant;
    return is_failure_running = 1;
  }
  return 0;
}

void finish_variant(int has_failed) {
  if (is_failure_running && !has_failed)
    drop_failure_input();
  is_failure_running = 0;
}

/* Returns true if *INDEX selects one of the next COUNT variants, and otherwise skips them. */
static int selects(size_t *index, size_t count) {
  if (*index < count)
    return 1;
  *index -= count;
  return 0;
}

static int vary_field(struct tv_call *call, unsigned position, size_t *index) {
  static const int64_t edges[] = {0, 1, 2, 3, -1, INT32_MAX, INT32_MIN, INT64_MIN};
  struct tv_field *field = &call->fields[position];
  const size_t prefixes = field->size < SWEPT_PREFIXES ? field->size : SWEPT_PREFIXES;
  if (call->step->fields[position] == 'i') {
    if (!selects(index, sizeof edges / sizeof *edges))
      return 0;
    field->number = edges[*index];
  } else if (selects(index, 3)) {
    field->number = *index ? TV_USE_NULL : TV_USE_ALIAS;
    call->failing_allocation = *index == 2;
  } else if (call->step->flags & TV_PARSER && selects(index, 2 * prefixes)) {
    /* A large corpus leaves time for only a few, so a prime stride spreads them. */
    field->size = (*index + 1) * 157 % (2 * prefixes) * field->size / (2 * prefixes);
    if (*index % 2)
      tv_switch_reader(call);
  } else if (call->step->flags & TV_PARSER && field->size && field->size < SWEPT_PREFIXES &&
             selects(index, 2 * 128)) {
    /* Replace the last byte, or append one. libFuzzer learns nothing from comparisons of single
     * bytes. */
    static uint8_t extended[SWEPT_PREFIXES];
    field->data = memcpy(extended, field->data, field->size);
    field->size += *index % 2;
    extended[field->size - 1] = *index / 2;
  } else {
    return 0;
  }
  return 1;
}

/* The first counts fill a container whose capacity is a power of two. */
static int repeat_call(struct tv_call *call, size_t *index) {
  static const uint8_t repetitions[] = {7, 6, 15, 14, 3, 2, 1, 4, 5, 8, 9, 16, 31, 32, 64};
  if (!tv_is_repeatable(call->step) || !selects(index, sizeof repetitions))
    return 0;
  call->repetitions = repetitions[*index];
  return call->stride = 1;
}

static int vary_call(struct tv_call *call, size_t *index) {
  if (call->step->flags & TV_ENTRY)
    return vary_field(call, 0, index);
  for (unsigned i = 0; call->step->fields[i]; i++)
    if (vary_field(call, i, index))
      return 1;
  if (tv_may_fail(call->step) && selects(index, SWEPT_ALLOCATIONS))
    return call->failing_allocation = 1 + *index;
  return 0;
}

/* Returns 0 if there are no more than INDEX variants. */
static int vary_sequence(struct tv_sequence *sequence, size_t index) {
  const unsigned count = sequence->count;
  if (count && tv_reuse_object(sequence, count - 1) && selects(&index, 1))
    return 1;
  sequence->count = count;
  /* The time often suffices only for the first variants. The call before the last sets its state.
   */
  struct tv_call *const end = sequence->calls + count;
  for (unsigned back = 1; back <= SWEPT_CALLS && back <= count; back++)
    if ((back < count && back < SWEPT_CALLS && repeat_call(end - back - 1, &index)) ||
        vary_call(end - back, &index) || (back == 1 && repeat_call(end - 1, &index)))
      return 1;
  return 0;
}

int deepen(struct tv_sequence *sequence, size_t used_stack) {
  enum { MIN_STACK = 8192, MIN_COPIES = 32, MAX_ATTEMPTS = 3 };
  static unsigned attempts[64];
  struct tv_field *field = used_stack > MIN_STACK ? tv_pick_field(sequence, "d") : NULL;
  if (!field || TV_PUMP_COPIES(field->number) < MIN_COPIES ||
      attempts[__builtin_clzll(used_stack)]++ >= MAX_ATTEMPTS)
    return 0;
  field->number = TV_WITH_COPIES(field->number, TV_MANY_COPIES);
  return 1;
}

int take_variant(struct tv_sequence *sequence) {
  static struct tv_sequence variant;
  struct tv_field *input = &sweep_queue[tv_random(sweep_count)];
  tv_decode(input->data, input->size, &variant);
  if (vary_sequence(&variant, input->number++)) {
    sequence->count = variant.count;
    memcpy(sequence->calls, variant.calls, variant.count * sizeof *variant.calls);
    return 1;
  }
  free((void *)input->data);
  *input = sweep_queue[--sweep_count];
  return 0;
}
