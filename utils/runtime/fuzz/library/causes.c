/* SPDX-License-Identifier: Apache-2.0 */
#include "causes.h"
#include "mutator.h"

enum { ORDINARY_SIZE = 64 };
static uint8_t letters[ORDINARY_SIZE];
static struct tv_sequence variant;

static int variant_passes(struct fault fault) {
  execute(&variant, (struct execution_options){.limit = NORMAL_LIMIT});
  return !outcome.is_abandoned && !has_fault(fault.site) &&
         outcome.returned == (UINT64_C(1) << variant.count) - 1;
}

/* Tries SEQUENCE with VALUE in the fields of KIND of its first COUNT calls. */
static int passes_with(const struct tv_sequence *sequence, struct fault fault, unsigned count,
                       char kind, struct tv_field value) {
  int is_varied = 0;
  variant = *sequence;
  for (struct tv_call *call = variant.calls; call < variant.calls + count; call++)
    for (unsigned i = 0; call->step->fields[i]; i++)
      if (call->step->fields[i] == kind && (kind != 'd' || call->fields[i].number != TV_USE_NULL)) {
        call->fields[i] = value;
        is_varied = 1;
      }
  return is_varied && variant_passes(fault);
}

static int depends_on_numbers(const struct tv_sequence *sequence, struct fault fault,
                              unsigned count) {
  for (uint64_t number = 0; number < 3; number++)
    if (passes_with(sequence, fault, count, 'i', (struct tv_field){number, NULL, 0}))
      return 1;
  return 0;
}

static int is_destructor(const struct tv_step *step) {
  const char *name = tv_destructors[step->needs[0]].allocated_by_library;
  return name && !strcmp(name, step->name);
}

static const struct tv_step *find_cure(const struct tv_sequence *sequence, struct fault fault) {
  const struct tv_call *last = &sequence->calls[sequence->count - 1];
  for (const struct tv_call *call = sequence->calls; call <= last; call++)
    if (call->repetitions || call->failing_allocation || (call < last && !call->step->produces))
      return NULL;
  if (fault.kind == LeakFault || depends_on_numbers(sequence, fault, sequence->count - 1))
    return NULL;
  const unsigned deadline = ticks + LONG_LIMIT;
  for (const struct tv_step *step = tv_steps; step < tv_steps + tv_step_count; step++) {
    if (step == last->step || step->needs[0] != last->step->needs[0] || ticks > deadline ||
        !(step->flags & (step->needs[0] ? TV_UPDATES : TV_STATEFUL)) || step->flags & TV_ENTRY ||
        is_destructor(step))
      continue;
    /* An operation may need several operands. */
    struct tv_call earlier = {.step = step, .repetitions = 2};
    for (unsigned i = 0; step->fields[i]; i++)
      earlier.fields[i] = (struct tv_field){step->fields[i] == 'i' ? 8 : 0, letters, 1};
    variant = *sequence;
    if (tv_insert_call(&variant, variant.count - 1, earlier) && variant_passes(fault))
      return step;
  }
  return NULL;
}

struct causes find_causes(const struct tv_sequence *sequence, struct fault fault) {
  struct causes found = {0};
  if (!sequence->count)
    return found;
  memset(letters, 'a', sizeof letters);
  for (size_t size = 1; size <= ORDINARY_SIZE && !found.is_data; size *= 8)
    found.is_data =
        passes_with(sequence, fault, sequence->count, 'd', (struct tv_field){0, letters, size});
  found.is_number = depends_on_numbers(sequence, fault, sequence->count);
  found.cure = found.is_data ? NULL : find_cure(sequence, fault);
  return found;
}
