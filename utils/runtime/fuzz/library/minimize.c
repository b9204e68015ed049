/* SPDX-License-Identifier: Apache-2.0 */
#include "minimize.h"
#include "../core/shrink.h"
#include "campaign.h"
#include "code.h"
#include "mutator.h"

static struct minimizer {
  struct tv_sequence *sequence;
  struct fault fault;
  unsigned deadline; /* A value of `ticks`. */
} task;

static int still_fails(void) {
  if (ticks > task.deadline)
    return 0;
  for (unsigned i = 0; i < changed_blocks.count; i++)
    __start___sancov_cntrs[changed_blocks.indices[i]] = 0;
  const struct execution_options options = {
      .limit = task.fault.kind == HangFault ? SHORT_LIMIT : limit_for(task.fault)};
  execute(task.sequence, options);
  /* On a busy machine, any execution may exceed the short limit once. */
  if (task.fault.kind == HangFault && outcome.is_slow)
    execute(task.sequence, options);
  return task.fault.kind == HangFault ? outcome.is_slow : has_fault(task.fault.site);
}

/* Assigns VALUE to PLACE, unless the fault then disappears. Yields true if PLACE has changed. */
#define TRY(place, value)                     \
  ({                                          \
    const __typeof__(place) before = (place); \
    (place) = (value);                        \
    if ((place) != before && !still_fails())  \
      (place) = before;                       \
    (place) != before;                        \
  })

/* Tries the first allocations of one call in place of a late allocation of a repeated call. */
static void minimize_failure(struct tv_call *call) {
  const struct tv_call before = *call;
  call->repetitions = 0;
  for (call->failing_allocation = 1;
       call->failing_allocation < before.failing_allocation && call->failing_allocation <= 64;
       call->failing_allocation++)
    if (still_fails())
      return;
  *call = before;
}

static void minimize_calls(void) {
  for (unsigned at = task.sequence->count; at--;) {
    const struct tv_call removed = task.sequence->calls[at];
    tv_remove_call(task.sequence, at);
    if (still_fails())
      continue;
    tv_insert_call(task.sequence, at, removed);
    struct tv_call *call = &task.sequence->calls[at];
    (void)TRY(call->failing_allocation, 0);
    minimize_failure(call);
    /* A new leak on a changed error path must not shrink to an old leak of the same allocation. */
    if (task.fault.kind == LeakFault && call->failing_allocation != removed.failing_allocation &&
        proximity_to_change() < task.fault.proximity)
      *call = removed;
    (void)TRY(call->repetitions, 0);
    if (!TRY(call->stride, 0) && call->stride)
      (void)TRY(call->stride, 1);
    for (unsigned less = 128; less; less /= 2)
      if (call->repetitions >= less)
        (void)TRY(call->repetitions, call->repetitions - less);
    for (unsigned i = 0; call->step->fields[i]; i++) {
      (void)TRY(call->fields[i].number, 0);
      (void)TRY(call->fields[i].size, 0);
    }
  }
}

/* Removes two calls that cancel each other, such as a constructor and a destructor. */
static int remove_pair(void) {
  const struct tv_sequence before = *task.sequence;
  for (unsigned second = 1; second < before.count; second++)
    for (unsigned first = 0; first < second; first++) {
      tv_remove_call(task.sequence, second);
      tv_remove_call(task.sequence, first);
      if (still_fails())
        return 1;
      *task.sequence = before;
    }
  return 0;
}

static void minimize_number(struct tv_field *field) {
  if (field->number > 1 && !TRY(field->number, 1) && !TRY(field->number, field->number % 64))
    (void)TRY(field->number, field->number % 4096);
  for (uint64_t bit = 1 << 15; bit && field->number >> 16 == 0; bit /= 2)
    (void)TRY(field->number, field->number & ~bit);
}

/* The callback of tv_shrink_data(). */
static int remove_bytes(void *context, size_t at, size_t count) {
  static uint8_t shorter[TV_MAX_DATA];
  if (ticks > task.deadline)
    return 0;
  struct tv_field *field = context;
  const struct tv_field before = *field;
  memcpy(shorter, before.data, at);
  memcpy(shorter + at, before.data + at + count, before.size - at - count);
  *field = (struct tv_field){before.number, shorter, before.size - count};
  if (at + count <= TV_PUMP_START(before.number))
    field->number -= TV_PUMP(count, 0, 0);
  if (!still_fails()) {
    *field = before;
    return 0;
  }
  field->data = memcpy((uint8_t *)before.data, shorter, field->size);
  return 1;
}

static void minimize_data(struct tv_field *field) {
  tv_shrink_data(field->data, field->size, remove_bytes, field);
  /* A recursion keeps its depth, so that it also overflows the smaller frames of other builds. */
  while (task.fault.kind != StackFault &&
         TRY(field->number, TV_WITH_COPIES(field->number, TV_PUMP_COPIES(field->number) * 3 / 4)))
    continue;
}

/* Drops the first repetitions of CALL by starting with a later value of FIELD. */
static void skip_repetitions(struct tv_call *call, struct tv_field *field) {
  uint8_t *first = (uint8_t *)field->data;
  for (unsigned less = 128; less && call->stride && field->size && *first; less /= 2) {
    const uint8_t before = *first;
    *first = 1 + (before - 1 + (uint8_t)(less * call->stride)) % 255;
    if (call->repetitions < less || !TRY(call->repetitions, call->repetitions - less))
      *first = before;
  }
}

void minimize(struct tv_sequence *sequence, struct fault fault) {
  const unsigned factor = mode < CampaignFuzzTargets ? 1 : ENTRY_FACTOR;
  task = (struct minimizer){sequence, fault, ticks + factor * LONG_LIMIT};
  for (int round = 0; round < 2; round++) {
    do
      minimize_calls();
    while (remove_pair());
    for (struct tv_call *call = sequence->calls; call < sequence->calls + sequence->count; call++)
      for (unsigned i = 0; call->step->fields[i]; i++)
        if (call->step->fields[i] == 'd') {
          minimize_data(&call->fields[i]);
          skip_repetitions(call, &call->fields[i]);
        } else {
          minimize_number(&call->fields[i]);
        }
  }
}
