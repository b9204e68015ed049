/* SPDX-License-Identifier: Apache-2.0 */
#include "command-line.h"
#include "campaign.h"
#include "code.h"
#include "execution.h"
#include <limits.h>

enum { MAX_PROBES = 12, MAX_OPTIONS = 160, LINE_SIZE = 256 };

struct line_search {
  const struct tv_step *step;
  struct tv_field samples[MAX_PROBES];
  unsigned sample_count, option_count, deadline;
  char options[MAX_OPTIONS][32], best[LINE_SIZE];
  size_t best_score;
};

/* Returns the number of blocks that one of COUNT samples reaches, and an empty file does not. */
static size_t score_line(const struct line_search *s, const char *line, unsigned count) {
  static struct tv_sequence sequence = {1, {{0}}};
  static uint8_t baseline[CampaignMaxBlocks];
  size_t score = 0;
  memset(__start___sancov_cntrs, 0, block_count);
  for (unsigned i = 0; i <= count && i <= s->sample_count; i++) {
    sequence.calls[0] =
        (struct tv_call){.step = s->step, .fields[1] = {0, (const uint8_t *)line, strlen(line)}};
    if (i)
      sequence.calls[0].fields[0] = s->samples[i - 1];
    execute(&sequence, (struct execution_options){.limit = SHORT_LIMIT});
    if (!i && outcome.is_slow)
      return 0;
    if (!i)
      memcpy(baseline, __start___sancov_cntrs, block_count);
  }
  for (size_t i = 0; i < block_count; i++)
    score += (__start___sancov_cntrs[i] != 0) & (baseline[i] == 0);
  return score;
}

static void try_line(struct line_search *s, const char *first, const char *second,
                     const char *rest) {
  char line[LINE_SIZE];
  /* Most lines are usage errors, for which a few samples suffice. */
  if (snprintf(line, sizeof line, "%s%s%s", first, second, rest) >= LINE_SIZE ||
      ticks > s->deadline || !score_line(s, line, 3))
    return;
  const size_t score = score_line(s, line, MAX_PROBES);
  if (score <= s->best_score + s->best_score / 50)
    return;
  s->best_score = score;
  strcpy(s->best, line);
  /* The next attempt may kill the process. */
  FILE *result = create_file("candidates/%llu.arguments", s->step - tv_steps);
  if (result) {
    fprintf(result, "%s\n", line);
    fclose(result);
  }
}

void search_command_line(const struct tv_step *step, const char *probes) {
  static struct line_search s;
  char path[PATH_MAX];
  FILE *file;
  s.step = step;
  s.deadline = ticks + 2000;
  while (snprintf(path, sizeof path, "%s/%u", probes, s.sample_count),
         s.sample_count < MAX_PROBES && (file = fopen(path, "r"))) {
    uint8_t *data = malloc(TV_MAX_DATA);
    s.samples[s.sample_count++] = (struct tv_field){0, data, fread(data, 1, TV_MAX_DATA, file)};
    fclose(file);
  }
  snprintf(path, sizeof path, "%s/options", probes);
  if (!(file = fopen(path, "r")))
    return;
  while (s.option_count < MAX_OPTIONS && fscanf(file, "%30s", s.options[s.option_count]) == 1)
    strcat(s.options[s.option_count++], " ");
  fclose(file);

  extra_ticks = LONG_LIMIT;
  score_line(&s, "@@", 0);
  extra_ticks = outcome.is_slow ? 0 : 2 * outcome.ticks;

  const char *const operands[] = {"@@", "", "@@ output"};
  for (unsigned i = 0; i < sizeof operands / sizeof *operands; i++)
    try_line(&s, "", "", operands[i]);
  for (unsigned i = 0, is_found = s.best_score != 0; i < s.option_count && !is_found; i++) {
    try_line(&s, s.options[i], "", "@@");
    try_line(&s, s.options[i], "-f ", "@@");
  }
  for (size_t before = 0; s.best_score > before;) {
    char rest[LINE_SIZE];
    strcpy(rest, s.best);
    before = s.best_score;
    for (unsigned i = 0; i < s.option_count; i++)
      try_line(&s, s.options[i], "", rest);
  }
}
