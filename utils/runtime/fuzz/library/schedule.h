/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the inputs to mutate, for part of the time; libFuzzer chooses for the rest.
 *
 * Like AFL's favored inputs, the cheapest input is kept for each basic block and each magnitude of
 * its execution count. A walk starts from one of these, and accumulates only the mutations that
 * still reach its block (compare Lemieux and Sen, "FairFuzz", ASE 2018). Walks prefer changed code,
 * and the blocks that have had the least time.
 *
 * In changed code, an input is also kept for each distance between the operands of a comparison,
 * as libFuzzer's value profile would do for all code. */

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
  /* The last offset in the input that is known to matter for reaching the block, or 0. The fields
   * that the block reads are probably nearby. */
  uint32_t cursor;
} *favored;

static uint64_t *effort; /* For each block, the microseconds of the executions that reached it. */

/* For each proximity, the indices of the favored inputs that exist. */
static struct index_list {
  unsigned count, *indices;
} reached[CampaignChangedLine + 1], changed_blocks;

static struct {
  unsigned target; /* An index of `favored`. */
  unsigned steps_left;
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
  changed_blocks.indices = calloc(block_count, sizeof(unsigned));
  for (size_t i = 0; i < block_count; i++)
    if (campaign->Proximity[i] >= CampaignChangedFunction) {
      changed_blocks.indices[changed_blocks.count++] = i;
      /* The block's end is not known. */
      for (size_t part = 0; part < 2; part++)
        is_changed_code[(__start___sancov_pcs[i].address / CODE_CHUNK + part) % CODE_CHUNKS] = 1;
    }
}

/* Returns true if the latest execution has entered a changed function. */
static int reaches_change(void) {
  for (unsigned i = 0; i < changed_blocks.count; i++)
    if (__start___sancov_cntrs[changed_blocks.indices[i]])
      return 1;
  return 0;
}

static void move_walk_to(const uint8_t *data, size_t size) {
  static uint8_t copy[2 * TV_MAX_DATA];
  walk.input = (struct tv_field){0, memcpy(copy, data, size), size};
}

static void finish_step(const uint8_t *data, size_t size, uint64_t time, uint32_t cost) {
  struct favored *target = &favored[walk.target];
  const int is_hit = __start___sancov_cntrs[target->block] != 0;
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
  struct shared_input *copy; /* Is made on demand. */
};

static int is_improvement(const struct executed_input *a, unsigned index) {
  return !favored[index].input || a->cost < favored[index].cost / 8 * 7;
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
  if (!a->copy) {
    a->copy = calloc(1, sizeof *a->copy + a->size);
    memcpy(a->copy->data, a->data, a->copy->size = a->size);
  }
  a->copy->references++;
  *f = (struct favored){a->copy, block, a->cost, f->walks, cursor};
}

static void profile_comparison(struct executed_input *a, const struct comparison *c) {
  const int is_below = c->seen < c->other;
  const uint64_t gap = is_below ? c->other - c->seen : c->seen - c->other;
  const unsigned distance = gap ? 2 * (64 - __builtin_clzll(gap)) + is_below : 0;
  const unsigned index =
      block_count * COUNT_CLASSES + (hash_match(c->code, distance) >> (64 - DISTANCE_BITS));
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
  const uint64_t product = (size + 16) * (8 + comparison_total / 256);
  const uint32_t cost = is_rejected ? UINT32_MAX : product < 1u << 29 ? product : 1u << 29;
  if (walk.state == RUNNING) {
    finish_step(data, size, time, cost);
  } else {
    walk.state = IDLE;
    walk.cursor = 0;
    walk.other_time += time;
  }
  struct executed_input a = {data, size, cost, NULL};
  int is_near_change = 0;
  for (size_t block = 0; (block = next_executed_block(block)) < block_count; block++) {
    const unsigned count = __start___sancov_cntrs[block];
    const unsigned index = block * COUNT_CLASSES + (count > 1) + (count > 3) + (count > 15);
    effort[block] += time;
    if (is_rejected || !is_improvement(&a, index))
      continue;
    make_favored(&a, index, block);
    is_near_change |= campaign->Proximity[block] >= CampaignChangedFunction;
  }
  for (unsigned i = is_rejected || !reaches_change() ? 0 : compared_count; i--;)
    if (is_in_change(latest_comparison(i)->code))
      profile_comparison(&a, latest_comparison(i));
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

/* Returns true if the next input belongs to a walk, which this function may start. */
static int is_walking(void) {
  enum { MANY_INPUTS = 4000 };
  if (walk.steps_left && walk.time < walk.deadline)
    return 1;
  const unsigned share = worker->Proximity ? 5 : reached[0].count > MANY_INPUTS ? 3 : 1;
  if (walk.time > share * walk.other_time)
    return 0;
  const int level = pick_level();
  if (!reached[level].count)
    return 0;
  for (uint64_t tries = 1 << tv_random(level ? 4 : 7), least = UINT64_MAX; tries--;) {
    const unsigned index = pick_favored(level);
    const uint64_t spent =
        level >= CampaignChangedFunction ? favored[index].walks : effort[favored[index].block];
    if (spent < least)
      least = spent, walk.target = index;
  }
  favored[walk.target].walks++;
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
  return (!tv_random(12) && tv_cross_over(sequence, pick_donor())) ||
         (!tv_random(4) && mutate_text(sequence)) ||
         (state == HAS_REACHED && tv_random(2) && mutate_compared(sequence, cursor)) ||
         (target->cursor && !tv_random(3) && mutate_near(sequence, cursor));
}
