/* SPDX-License-Identifier: Apache-2.0 */
#include "neighbors.h"
#include "campaign.h"
#include "code.h"
#include "mutator.h"

enum { MAX_CALLS = 6, MAX_INPUTS = 1024, MAX_NEAR_CHANGE = 32, COMMON_CAPACITY = 8 };
enum place { FILLING, BEFORE_LAST, AFTER_LAST, AS_FIRST, PLACE_COUNT };

/* Those with the same number of calls. `number` counts the neighbors that have been tried. */
static struct {
  struct tv_field inputs[MAX_INPUTS];
  unsigned count, total;
} pending[MAX_CALLS + 1];

static int is_shorter_way_to_change(const struct tv_sequence *sequence) {
  /* For each changed block, the fewest calls that have reached it, or 0. */
  static uint8_t *fewest;
  fewest = fewest ? fewest : calloc(changed_blocks.count, 1);
  unsigned gain = 0;
  for (unsigned i = 0; i < changed_blocks.count; i++) {
    const unsigned block = changed_blocks.indices[i];
    if (!__start___sancov_cntrs[block] || (fewest[i] && fewest[i] <= sequence->count))
      continue;
    fewest[i] = sequence->count;
    gain = gain > campaign->Proximity[block] ? gain : campaign->Proximity[block];
  }
  /* A changed parser has hundreds of blocks, which need other data rather than other calls. */
  return gain &&
         pending[sequence->count].total < MAX_NEAR_CHANGE / (gain == CampaignChangedLine ? 1 : 2);
}

void enqueue_neighbors(const struct tv_sequence *sequence, const uint8_t *data, size_t size,
                       int has_new_block) {
  if (!sequence->count || sequence->count > MAX_CALLS ||
      pending[sequence->count].count == MAX_INPUTS)
    return;
  const struct tv_step *last = sequence->calls[sequence->count - 1].step;
  if (changed_blocks.count ? !is_shorter_way_to_change(sequence)
                           : !has_new_block || !last->needs[0] || last->flags & TV_PARSER)
    return;
  pending[sequence->count].total++;
  pending[sequence->count].inputs[pending[sequence->count].count++] =
      (struct tv_field){0, memcpy(malloc(size), data, size), size};
}

static int uses_type(const struct tv_sequence *sequence, int type) {
  for (unsigned i = 0; type && i < sequence->count; i++)
    if (sequence->calls[i].step->produces == type)
      return 1;
  return 0;
}

static int add_call(struct tv_sequence *sequence, const struct tv_step *step, enum place place) {
  const struct tv_field *data = tv_pick_field(sequence, "d");
  const struct tv_field sample = data ? *data : (struct tv_field){0, (const uint8_t *)"a", 1};
  if (step->flags & (TV_ENTRY | TV_SETUP))
    return 0;
  if (place == AS_FIRST) {
    const struct tv_step *first = sequence->calls[0].step;
    if (!step->produces || step->produces != (first->needs[0] ? first->needs[0] : first->produces))
      return 0;
    if (!first->needs[0])
      tv_remove_call(sequence, 0);
    struct tv_call call = {.step = step};
    for (unsigned i = 0; step->fields[i]; i++)
      if (step->fields[i] == 'd')
        call.fields[i] = sample;
    return tv_insert_call(sequence, 0, call);
  }
  const int type = sequence->calls[sequence->count - 1].step->needs[0];
  if (place == FILLING ? !(step->flags & TV_UPDATES) || !type || step->needs[0] != type
                       : !uses_type(sequence, step->needs[0]) && !(step->flags & TV_STATEFUL))
    return 0;
  const unsigned at = sequence->count - (place != AFTER_LAST),
                 end = tv_insert_step(sequence, at, step, sample, 0);
  if (end != at && place == FILLING) {
    sequence->calls[end - 1].repetitions = COMMON_CAPACITY - 1;
    sequence->calls[end - 1].stride = 1;
  }
  return end != at;
}

int take_neighbor(struct tv_sequence *sequence) {
  static struct tv_sequence variant;
  for (unsigned calls = 1; calls <= MAX_CALLS; calls++)
    while (pending[calls].count) {
      /* The latest one has probably come furthest. */
      struct tv_field *input = &pending[calls].inputs[pending[calls].count - 1];
      tv_decode(input->data, input->size, &variant);
      while (input->number < (changed_blocks.count ? PLACE_COUNT : 1) * tv_step_count) {
        const unsigned index = input->number++;
        if (add_call(&variant, &tv_steps[index % tv_step_count], index / tv_step_count))
          return *sequence = variant, 1;
      }
      free((void *)input->data);
      pending[calls].count--;
    }
  return 0;
}
