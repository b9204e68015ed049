/* Chooses the inputs to mutate, for part of the time; libFuzzer chooses for the rest.
 *
 * Like AFL's favored inputs, the cheapest input is kept for each basic block and each magnitude of
 * its execution count. A walk starts from one of these, and accumulates only the mutations that
 * still reach its block (compare Lemieux and Sen, "FairFuzz", ASE 2018). Walks prefer changed code,
 * and the blocks that have had the least time. */

enum { COUNT_CLASSES = 4, WALK_STEPS = 32, WALK_MICROSECONDS = 20000 };

/* Is freed with its last reference. */
struct shared_input {
  unsigned references, size;
  uint8_t data[];
};

/* COUNT_CLASSES for each block. */
static struct favored {
  struct shared_input *input;
  uint32_t cost;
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
  favored = calloc(block_count * COUNT_CLASSES, sizeof *favored);
  effort = calloc(block_count, sizeof *effort);
  for (int level = 0; level <= CampaignChangedLine; level++)
    reached[level].indices = calloc(block_count * COUNT_CLASSES, sizeof(unsigned));
  changed_blocks.indices = calloc(block_count, sizeof(unsigned));
  for (size_t i = 0; i < block_count; i++)
    if (campaign->Proximity[i] >= CampaignChangedFunction) {
      changed_blocks.indices[changed_blocks.count++] = i;
      is_changed_code[__start___sancov_pcs[i].address / CODE_CHUNK % CODE_CHUNKS] = 1;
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
  const int is_hit = __start___sancov_cntrs[walk.target / COUNT_CLASSES] != 0;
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
  effort[walk.target / COUNT_CLASSES] += time;
  walk.time += time;
  walk.state = !is_hit ? HAS_MISSED : cost / 4 < target->cost ? HAS_REACHED : IDLE;
  move_walk_to(data, size);
}

static void replace_favored(unsigned index, struct shared_input *input, uint32_t cost) {
  struct favored *f = &favored[index];
  const unsigned level = campaign->Proximity[index / COUNT_CLASSES];
  if (!f->input) {
    reached[level].indices[reached[level].count++] = index;
    worker->Proximity = worker->Proximity < level ? level : worker->Proximity;
  } else if (!--f->input->references) {
    free(f->input);
  }
  input->references++;
  *f = (struct favored){input, cost, f->input ? 0 : walk.cursor};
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
  struct shared_input *copy = NULL;
  int is_near_change = 0;
  for (size_t block = 0; (block = next_executed_block(block)) < block_count; block++) {
    const unsigned count = __start___sancov_cntrs[block];
    const unsigned index = block * COUNT_CLASSES + (count > 1) + (count > 3) + (count > 15);
    effort[block] += time;
    if (is_rejected || (favored[index].input && favored[index].cost / 8 * 7 <= cost))
      continue;
    if (!copy) {
      copy = calloc(1, sizeof *copy + size);
      memcpy(copy->data, data, copy->size = size);
    }
    replace_favored(index, copy, cost);
    is_near_change |= campaign->Proximity[block] >= CampaignChangedFunction;
  }
  return is_near_change;
}

/* Returns true if the next input belongs to a walk, which this function may start. */
static int is_walking(void) {
  enum { MANY_INPUTS = 4000 };
  if (walk.steps_left && walk.time < walk.deadline)
    return 1;
  const unsigned share = worker->Proximity ? 5 : reached[0].count > MANY_INPUTS ? 3 : 1;
  if (walk.time > share * walk.other_time)
    return 0;
  int level = CampaignChangedLine;
  while (level && (!reached[level].count || !tv_random(3)))
    level--;
  if (!reached[level].count)
    return 0;
  for (unsigned i = 0, tries = 1 << tv_random(level ? 3 : 7); i < tries; i++) {
    const unsigned index = reached[level].indices[tv_random(reached[level].count)];
    if (!i || effort[index / COUNT_CLASSES] < effort[walk.target / COUNT_CLASSES])
      walk.target = index;
  }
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
  return (state == HAS_REACHED && tv_random(2) && mutate_compared(sequence, cursor)) ||
         (target->cursor && !tv_random(3) && mutate_near(sequence, cursor));
}
