/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the inputs to mutate, for part of the time; libFuzzer chooses for the rest.
 *
 * Like AFL's favored inputs, the cheapest input is kept for each basic block and each magnitude of
 * its execution count. A walk starts from one of these, and accumulates only the mutations that
 * still reach its block (compare Lemieux and Sen, "FairFuzz", ASE 2018). Walks prefer changed code,
 * the blocks that have had the least time, and those next to code that has not been reached.
 *
 * In changed code, an input is also kept for each distance between the operands of a comparison,
 * as libFuzzer's value profile would do for all code. Some walks there only delete parts of their
 * input, so that the others mutate what matters. */

enum { COUNT_CLASSES = 4, DISTANCE_BITS = 14, WALK_STEPS = 32, WALK_MICROSECONDS = 20000 };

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
static struct index_list {
  unsigned count, *indices;
} reached[CampaignChangedLine + 1], changed_blocks;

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

static void initialize_schedule(void) {
  const size_t capacity = block_count * COUNT_CLASSES + (1 << DISTANCE_BITS);
  favored = calloc(capacity, sizeof *favored);
  effort = calloc(block_count, sizeof *effort);
  for (int level = 0; level <= CampaignChangedLine; level++)
    reached[level].indices = calloc(capacity, sizeof(unsigned));
  combined.indices = calloc(capacity, sizeof(unsigned));
  changed_blocks.indices = calloc(block_count, sizeof(unsigned));
  for (size_t i = 0; i < block_count; i++)
    if (campaign->Proximity[i] >= CampaignChangedFunction) {
      changed_blocks.indices[changed_blocks.count++] = i;
      /* The block's end is not known. */
      for (size_t part = 0; part < 2; part++)
        is_changed_code[(__start___sancov_pcs[i].address / CODE_CHUNK + part) % CODE_CHUNKS] = 1;
    }
}

/* Returns the highest proximity of the latest execution, or 0 if it has entered no changed
 * function. */
static int proximity_to_change(void) {
  int highest = 0;
  for (unsigned i = 0; i < changed_blocks.count && highest < CampaignChangedLine; i++)
    if (__start___sancov_cntrs[changed_blocks.indices[i]])
      highest = campaign->Proximity[changed_blocks.indices[i]];
  return highest;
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

/* Accounts for the latest execution, which took TIME microseconds. Returns true if its input has
 * become a favored one of a changed function. */
static int update_schedule(const uint8_t *data, size_t size, uint64_t time, int is_rejected) {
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

static void focus_on_function_of(unsigned block) {
  const struct basic_block *first = &__start___sancov_pcs[block], *last = first;
  while (!first->is_entry)
    first--;
  while (last + 1 < __stop___sancov_pcs && !last[1].is_entry)
    last++;
  focus.begin = first->address;
  focus.size = last->address - first->address + CODE_CHUNK;
}

static int is_within_walk(void) { return walk.steps_left && walk.time < walk.deadline; }

/* Returns true if the next input belongs to a walk, which this function may start. */
static int is_walking(void) {
  enum { MANY_INPUTS = 4000 };
  if (is_within_walk())
    return 1;
  focus.size = walk.is_trimming = 0;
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

/* Stores the next input of the walk in SEQUENCE. Returns 0 if it has yet to be mutated. */
static int take_step(struct tv_sequence *sequence) {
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
         (!tv_random(4) && mutate_text(sequence)) ||
         (state == HAS_REACHED && tv_random(2) && mutate_compared(sequence, cursor)) ||
         (target->cursor && !tv_random(3) && mutate_near(sequence, cursor));
}
