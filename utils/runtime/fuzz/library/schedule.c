/* SPDX-License-Identifier: Apache-2.0 */
#include "schedule.h"
#include "campaign.h"
#include "code.h"
#include "execution.h"
#include "mutator.h"
#include "operands.h"
#include "tokens.h"
#include <limits.h>

enum {
  COUNT_CLASSES = 4,
  DISTANCE_BITS = 14,
  WALK_STEPS = 32,
  MIN_WALK_STEPS = 6,
  WALK_MICROSECONDS = 20000
};

/* Is freed with its last reference. */
struct shared_input {
  unsigned references, size;
  uint8_t data[];
};

/* COUNT_CLASSES for each block, followed by a hash table for the distances. */
static struct favored {
  struct shared_input *input;
  uint32_t block, cost, walks;
  int runs_change; /* The input also executes a changed line. That outweighs any cost. */
  /* The last offset in the input that is known to matter for reaching the block, or 0. The fields
   * that the block reads are probably nearby. */
  uint32_t cursor;
} *favored;

static uint64_t *effort; /* For each block, the microseconds of the executions that reached it. */

/* For each proximity, the indices of the favored inputs that exist. */
static struct index_list reached[CampaignChangedLine + 1];

/* Those of unchanged functions that run the change. A new bug often needs both. */
static struct index_list combined;

static struct {
  unsigned target; /* An index of `favored`. */
  unsigned steps_left;
  int is_trimming;
  enum { IDLE, RUNNING, HAS_REACHED, HAS_MISSED } state; /* Of the latest input. */
  struct checksum_site *repaired; /* By the running input, or NULL. */
  uint32_t cursor; /* The first offset that the latest mutation has changed. */
  struct tv_field input; /* The latest one, or the parent of the running one. */
  uint64_t deadline, time, other_time; /* In microseconds. */
} walk;

void initialize_schedule(void) {
  const size_t capacity = block_count * COUNT_CLASSES + (1 << DISTANCE_BITS);
  favored = calloc(capacity, sizeof *favored);
  effort = calloc(block_count, sizeof *effort);
  for (int level = 0; level <= CampaignChangedLine; level++)
    reached[level].indices = calloc(capacity, sizeof(unsigned));
  combined.indices = calloc(capacity, sizeof(unsigned));
}

static void move_walk_to(const uint8_t *data, size_t size) {
  static uint8_t copy[2 * TV_MAX_DATA];
  walk.input = (struct tv_field){0, memcpy(copy, data, size), size};
}

static void finish_step(const uint8_t *data, size_t size, uint64_t time, uint32_t cost) {
  struct favored *target = &favored[walk.target];
  const int is_hit = __start___sancov_cntrs[target->block] &&
                     (!target->runs_change || proximity_to_change() == CampaignChangedLine);
  if (walk.repaired) {
    walk.repaired->successes += is_hit;
  } else if (size == walk.input.size) {
    for (walk.cursor = 0; walk.cursor < size && data[walk.cursor] == walk.input.data[walk.cursor];)
      walk.cursor++;
    if (!is_hit && size == target->input->size && target->cursor < walk.cursor)
      target->cursor = walk.cursor;
  } else {
    walk.cursor = target->cursor;
  }
  effort[target->block] += time;
  walk.time += time;
  walk.state = !is_hit ? HAS_MISSED : cost / 4 < target->cost ? HAS_REACHED : IDLE;
  move_walk_to(data, size);
}

/* The input of the latest execution. */
struct executed_input {
  const uint8_t *data;
  uint32_t size, cost;
  int runs_change;
  struct shared_input *copy; /* Is made on demand. */
};

static int is_improvement(const struct executed_input *a, unsigned index) {
  const struct favored *f = &favored[index];
  if (f->runs_change != a->runs_change)
    return a->runs_change;
  return !f->input ||
         a->cost < (walk.is_trimming && index == walk.target ? f->cost : f->cost / 8 * 7);
}

static void make_favored(struct executed_input *a, unsigned index, unsigned block) {
  struct favored *f = &favored[index];
  const unsigned level = campaign->Proximity[block], cursor = f->input ? 0 : walk.cursor;
  if (!f->input) {
    reached[level].indices[reached[level].count++] = index;
    worker->Proximity = worker->Proximity < level ? level : worker->Proximity;
  } else if (!--f->input->references) {
    free(f->input);
  }
  if (a->runs_change && !f->runs_change && level < CampaignChangedFunction)
    combined.indices[combined.count++] = index;
  if (!a->copy) {
    a->copy = calloc(1, sizeof *a->copy + a->size);
    memcpy(a->copy->data, a->data, a->copy->size = a->size);
  }
  a->copy->references++;
  *f = (struct favored){a->copy, block, a->cost, f->walks, a->runs_change, cursor};
}

static void profile_comparison(struct executed_input *a, const struct tv_comparison *c) {
  const int is_below = c->seen < c->other;
  const uint64_t gap = is_below ? c->other - c->seen : c->seen - c->other;
  const unsigned distance = gap ? 2 * (64 - __builtin_clzll(gap)) + is_below : 0;
  const unsigned index =
      block_count * COUNT_CLASSES + (tv_mix(tv_mix(0, c->code), distance) >> (64 - DISTANCE_BITS));
  if (!is_improvement(a, index))
    return;
  uintptr_t least = UINTPTR_MAX, block = 0;
  for (unsigned i = 0; i < changed_blocks.count; i++) {
    const unsigned each = changed_blocks.indices[i];
    const uintptr_t offset = c->code - __start___sancov_pcs[each].address;
    if (__start___sancov_cntrs[each] && offset < least)
      least = offset, block = each;
  }
  make_favored(a, index, block);
}

/* Returns the first block from BLOCK on that the latest execution has reached, or block_count. */
static size_t next_executed_block(size_t block) {
  uint64_t word;
  for (; block + sizeof word <= block_count; block += sizeof word) {
    __builtin_memcpy(&word, __start___sancov_cntrs + block, sizeof word);
    if (word)
      return block + __builtin_ctzll(word) / 8;
  }
  while (block < block_count && !__start___sancov_cntrs[block])
    block++;
  return block;
}

int update_schedule(const uint8_t *data, size_t size, uint64_t time, int is_rejected) {
  const uint64_t product = (size + 16) * (8 + tv_comparison_total / 256);
  const uint32_t cost = is_rejected ? UINT32_MAX : product < 1u << 29 ? product : 1u << 29;
  if (walk.state == RUNNING) {
    finish_step(data, size, time, cost);
  } else {
    walk.state = IDLE;
    walk.cursor = 0;
    walk.other_time += time;
  }
  struct executed_input a = {data, size, cost, proximity_to_change() == CampaignChangedLine, NULL};
  int is_near_change = 0;
  for (size_t block = 0; (block = next_executed_block(block)) < block_count; block++) {
    const unsigned count = __start___sancov_cntrs[block];
    const unsigned index = block * COUNT_CLASSES + (count > 1) + (count > 3) + (count > 15);
    effort[block] += time;
    if (is_rejected || !is_improvement(&a, index))
      continue;
    is_near_change |= campaign->Proximity[block] >= CampaignChangedFunction &&
                      !(walk.is_trimming && index == walk.target);
    make_favored(&a, index, block);
  }
  for (unsigned i = is_rejected || !proximity_to_change() ? 0 : comparisons.count; i--;)
    if (is_in_change(tv_latest_comparison(&comparisons, i)->code))
      profile_comparison(&a, tv_latest_comparison(&comparisons, i));
  return is_near_change;
}

static unsigned pick_favored(int level) {
  return reached[level].indices[tv_random(reached[level].count)];
}

/* Returns the highest proximity that has been reached, or with decreasing odds a lower one. */
static int pick_level(void) {
  int level = CampaignChangedLine;
  while (level && (!reached[level].count || !tv_random(3)))
    level--;
  return level;
}

/* Returns the index of a random favored input of BLOCK, or -1. */
static int favored_of(unsigned block) {
  for (unsigned left = COUNT_CLASSES, each = tv_random(COUNT_CLASSES); left--; each++)
    if (favored[block * COUNT_CLASSES + each % COUNT_CLASSES].input)
      return block * COUNT_CLASSES + each % COUNT_CLASSES;
  return -1;
}

/* Aims at a block shortly before one that has not been reached, and that is changed if IS_DIRECTED.
 * In unoptimized code, the distance in the table of blocks approximates that in the control flow.
 * Returns 0 if no such block is found. */
static int aim_at_frontier(int is_directed) {
  enum { CANDIDATES = 3, MAX_GAP = 300 };
  unsigned least = UINT_MAX;
  for (unsigned tries = 100, left = CANDIDATES; left && tries--;) {
    const unsigned goal = is_directed ? changed_blocks.indices[tv_random(changed_blocks.count)]
                                      : tv_random(block_count);
    if (campaign->IsCovered[goal] ||
        (is_directed && campaign->Proximity[goal] != CampaignChangedLine))
      continue;
    for (unsigned gap = 1; gap < MAX_GAP && gap <= goal; gap++) {
      const int index = favored_of(goal - gap);
      if (index < 0 || tv_random(2))
        continue;
      /* A wide gap promises much new code. */
      const unsigned spent = (favored[index].walks + 1) * MAX_GAP / (gap < 32 ? gap : 32);
      if (spent < least)
        least = spent, walk.target = index;
      left--;
      break;
    }
  }
  return least != UINT_MAX;
}

/* Aims at one of LIST that has had little time. LEVEL is their proximity. */
static void aim_at_one_of(struct index_list list, int level) {
  for (uint64_t tries = 1 << tv_random(level ? 4 : 7), least = UINT64_MAX; tries--;) {
    const unsigned index = list.indices[tv_random(list.count)];
    const uint64_t spent =
        level >= CampaignChangedFunction ? favored[index].walks : effort[favored[index].block];
    if (spent < least)
      least = spent, walk.target = index;
  }
}

int are_walks_behind(uint64_t microseconds) {
  return walk.time / 3 + microseconds <= walk.other_time;
}

void interrupt_walk(void) {
  walk.state = IDLE;
  walk.is_trimming = 0;
}

int is_within_walk(void) {
  /* An interpreter may need all of that time to start. */
  return walk.steps_left && (walk.time < walk.deadline ||
                             (worker->Proximity && WALK_STEPS - walk.steps_left < MIN_WALK_STEPS));
}

int is_walking(void) {
  enum { MANY_INPUTS = 4000 };
  if (is_within_walk())
    return 1;
  focus_on_function_of(-1);
  walk.is_trimming = 0;
  const unsigned share = worker->Proximity ? 5 : reached[0].count > MANY_INPUTS ? 3 : 1;
  if (walk.time > share * walk.other_time)
    return 0;
  const int level = pick_level();
  if (!reached[level].count)
    return 0;
  if (combined.count && !tv_random(4))
    aim_at_one_of(combined, 0);
  else if (tv_random(3) || !aim_at_frontier(level > 0 && changed_blocks.count))
    aim_at_one_of(reached[level], level);
  focus_on_function_of(favored[walk.target].block);
  walk.is_trimming = favored[walk.target].walks++ % 6 == 0 &&
                     campaign->Proximity[favored[walk.target].block] >= CampaignChangedFunction;
  walk.state = IDLE;
  walk.steps_left = WALK_STEPS;
  walk.deadline = walk.time + WALK_MICROSECONDS;
  return 1;
}

/* Mutates the bytes around CURSOR. Returns 0 if it points to no data of SEQUENCE. */
static int mutate_near(struct tv_sequence *sequence, const uint8_t *cursor) {
  enum { WINDOW = 8 };
  struct tv_field *field = tv_pick_field(sequence, "d");
  const size_t at = field ? cursor - field->data + tv_random(16 << tv_random(3)) - WINDOW : 0;
  if (!field || at >= field->size)
    return 0;
  uint8_t text[4 * WINDOW];
  const size_t rest = field->size - at, bytes = 1 << tv_random(3);
  if (!tv_random(8))
    return field->size = at, 1;
  /* A table has records of one size. Repeat the one that ends here, in place of the next. */
  const size_t record = (1 + tv_random(8)) << (1 + tv_random(2));
  if (record <= at + 1 && tv_is_binary(*field) && !tv_random(3))
    return replace_range(field, at + 1, record < rest ? record : rest - 1,
                         field->data + at + 1 - record, record);
  if (bytes <= rest && tv_is_binary(*field)) {
    tv_store_integer(text, tv_random(2) ? tv_boundary(bytes) : tv_random(4 << tv_random(8)), bytes,
                     tv_random(2));
    return replace_range(field, at, bytes, text, bytes);
  }
  const size_t size = rest < WINDOW ? rest : WINDOW;
  return replace_range(field, at, size, text,
                       LLVMFuzzerMutate(memcpy(text, field->data + at, size), size, sizeof text));
}

/* Returns a random favored input, which is valid until the next call. */
static struct tv_sequence *pick_donor(void) {
  static struct tv_sequence donor;
  const int level = tv_random(worker->Proximity + 1);
  const struct favored *f = &favored[reached[level].count ? pick_favored(level) : walk.target];
  tv_decode(f->input->data, f->input->size, &donor);
  return &donor;
}

/* Returns 0 if SEQUENCE is unchanged, for example because it has no text. */
static int mutate_text(struct tv_sequence *sequence) {
  struct tv_field *text = tv_pick_field(sequence, "d");
  if (!text || text->size < 4 || tv_is_binary(*text))
    return 0;
  const struct tv_field *donor = tv_random(2) ? tv_pick_field(pick_donor(), "d") : NULL;
  return mutate_tokens(text, tv_random(text->size), donor && donor->size ? *donor : *text);
}

/* Deletes a call or some text. Returns 0 if SEQUENCE is unchanged. */
static int trim(struct tv_sequence *sequence) {
  enum { FEW_CALLS = 3, SHORT_TEXT = 32 };
  struct tv_field *text = tv_pick_field(sequence, "d");
  if (text && text->size > SHORT_TEXT && !tv_is_binary(*text))
    return delete_tokens(text);
  if (sequence->count <= FEW_CALLS)
    return 0;
  tv_remove_call(sequence, tv_random(sequence->count));
  return 1;
}

int take_step(struct tv_sequence *sequence) {
  const struct favored *target = &favored[walk.target];
  const int state = walk.state, continues = state == HAS_REACHED && tv_random(6);
  walk.state = RUNNING;
  walk.steps_left--;
  tv_decode(walk.input.data, walk.input.size, sequence);
  if ((walk.repaired = state == HAS_MISSED ? repair_checksum(sequence) : NULL))
    return 1;
  if (!continues) {
    move_walk_to(target->input->data, target->input->size);
    tv_decode(walk.input.data, walk.input.size, sequence);
  }
  const uint8_t *cursor = walk.input.data + target->cursor;
  return (walk.is_trimming && trim(sequence)) ||
         (!tv_random(12) && tv_cross_over(sequence, pick_donor())) ||
         (!tv_random(target->runs_change ? 2 : 4) && mutate_text(sequence)) ||
         (state == HAS_REACHED && tv_random(2) && mutate_compared(sequence, cursor)) ||
         (target->cursor && !tv_random(3) && mutate_near(sequence, cursor));
}
