/* Directs the search at changed code. Like AFL's favored inputs, the smallest input is kept for
 * each basic block of a changed file, and for each magnitude of its execution count. Most chains of
 * mutations start from one of these, preferably from one that reaches a changed line. */

enum { COUNT_CLASSES = 4 };

/* The blocks of one proximity. */
static struct favored {
  unsigned block_count, *blocks;
  struct tv_field *inputs; /* COUNT_CLASSES for each block. */
  unsigned reached_count, *reached; /* The indices of the inputs that exist. */
} favored[CampaignChangedLine + 1];

static void find_changed_blocks(void) {
  for (int level = CampaignChangedFile; level <= CampaignChangedLine; level++) {
    struct favored *f = &favored[level];
    f->blocks = calloc(block_count, sizeof *f->blocks);
    for (size_t i = 0; i < block_count; i++)
      if (campaign->Proximity[i] == level)
        f->blocks[f->block_count++] = i;
    for (unsigned i = 0; level > CampaignChangedFile && i < f->block_count; i++)
      is_changed_code[__start___sancov_pcs[f->blocks[i]].address / CODE_CHUNK % CODE_CHUNKS] = 1;
    f->inputs = calloc(f->block_count * COUNT_CLASSES, sizeof *f->inputs);
    f->reached = calloc(f->block_count * COUNT_CLASSES, sizeof *f->reached);
  }
}

/* Returns true if the latest execution has entered a changed function. */
static int reaches_change(void) {
  for (int level = CampaignChangedFunction; level <= CampaignChangedLine; level++)
    for (unsigned i = 0; i < favored[level].block_count; i++)
      if (__start___sancov_cntrs[favored[level].blocks[i]])
        return 1;
  return 0;
}

/* Inputs are shared by many blocks, and are never freed. Each is smaller than its predecessor. */
static void update_favored(const uint8_t *data, size_t size) {
  const uint8_t *copy = NULL;
  for (unsigned level = CampaignChangedFile; level <= CampaignChangedLine; level++) {
    struct favored *f = &favored[level];
    for (unsigned i = 0; i < f->block_count; i++) {
      const unsigned count = __start___sancov_cntrs[f->blocks[i]];
      const unsigned index = i * COUNT_CLASSES + (count > 1) + (count > 3) + (count > 15);
      if (!count || (f->inputs[index].size && f->inputs[index].size * 7 / 8 <= size))
        continue;
      if (!f->inputs[index].size)
        f->reached[f->reached_count++] = index;
      if (!copy && level > CampaignChangedFile)
        enqueue_sweep(data, size);
      copy = copy ? copy : memcpy(malloc(size), data, size);
      f->inputs[index] = (struct tv_field){0, copy, size};
      worker->Proximity = worker->Proximity < level ? level : worker->Proximity;
    }
  }
}

/* May replace SEQUENCE by a favored input. libFuzzer mutates each input five times in a row. */
static void direct_at_change(struct tv_sequence *sequence) {
  int level = CampaignChangedLine;
  if (!worker->Proximity || tv_random(2))
    return;
  while (level && (!favored[level].reached_count || !tv_random(3)))
    level--;
  if (!level)
    return;
  const struct favored *f = &favored[level];
  const struct tv_field input = f->inputs[f->reached[tv_random(f->reached_count)]];
  tv_decode(input.data, input.size, sequence);
}
