/* SPDX-License-Identifier: Apache-2.0 */
#include "findings.h"
#include "campaign.h"
#include "causes.h"
#include "code.h"
#include "minimize.h"
#include <time.h>

/* The first sequence that fails at a site may depend on a guess, or on a failed allocation, and a
 * later one may not. A few variants of each site are therefore recorded. */
static int is_new(const struct tv_sequence *sequence, struct fault fault) {
  int fails_allocation = 0, parses = 0;
  for (unsigned i = 0; i < sequence->count; i++) {
    fails_allocation |= sequence->calls[i].failing_allocation != 0;
    parses |= (sequence->calls[i].step->flags & TV_PARSER) != 0;
  }
  const uint64_t key = tv_mix(fault.site, fails_allocation + 2 * fault.proximity);
  const int is_expensive = fault.kind == HangFault || fault.kind == StackFault;
  const unsigned age = 64 - __builtin_clzll(campaign->Progress.Executions | 1 << 14);
  return claim(tv_mix(tv_mix(key, age), (uintptr_t)fault.step + 2 * fault.region + parses)) &&
         claim_one_of(tv_mix(key, is_expensive ? 0 : 2 * age + parses), is_expensive ? 1 : 2);
}

static unsigned next_candidate(void) {
  return __sync_fetch_and_add(&campaign->Progress.CandidateCount, 1);
}

static void write_trace(const struct tv_sequence *sequence, struct fault fault,
                        struct causes causes, FILE *file) {
  if (!file)
    return;
  fprintf(file, "fault %s %llx %u\n", FaultNames[fault.kind],
          (unsigned long long)fault.site + fault.proximity, chosen);
  memset(__start___sancov_cntrs, 0, block_count);
  execute(sequence, (struct execution_options){.limit = limit_for(fault), .trace = file});
  fprintf(file, "causes %d %d %s\n", causes.is_data, causes.is_number,
          causes.cure ? causes.cure->name : "");
  if (outcome.leaks_stream)
    fprintf(file, "stream\n");
  if (outcome.invalid_call)
    fprintf(file, "caller %llu\n", (unsigned long long)outcome.invalid_call);
  if (proximity_to_change())
    fprintf(file, "changed %d\n", fault.is_in_change);
  fprintf(file, "end\n");
  fclose(file);
}

/* The driver needs a test that makes the calls of a fault, and often several functions lead to one.
 * Records a few variants of the minimal SEQUENCE that end with another function. */
static void record_siblings(struct tv_sequence *sequence, struct fault fault) {
  enum { MAX_CALLS = 3, MAX_SIBLINGS = 4 };
  if (fault.kind != MemoryFault || sequence->count < 2 || sequence->count > MAX_CALLS)
    return;
  struct tv_call *last = &sequence->calls[sequence->count - 1];
  const struct tv_step *own = last->step;
  const unsigned deadline = ticks + LONG_LIMIT;
  unsigned left = MAX_SIBLINGS;
  for (last->step = tv_steps; left && last->step < tv_steps + tv_step_count && ticks < deadline;
       last->step++) {
    if (last->step == own || strcmp(last->step->fields, own->fields) ||
        memcmp(last->step->needs, own->needs, sizeof own->needs) || last->step->flags & TV_ENTRY)
      continue;
    execute(sequence, (struct execution_options){.limit = NORMAL_LIMIT});
    if (!has_fault(fault.site))
      continue;
    const struct causes causes = find_causes(sequence, fault);
    write_trace(sequence, fault, causes, create_file("candidates/%llu.minimal", next_candidate()));
    left--;
  }
}

static void record(const uint8_t *data, size_t size, struct fault fault) {
  static struct tv_sequence sequence;
  uint8_t *copy = memcpy(malloc(size), data, size);
  tv_decode(copy, size, &sequence);
  const unsigned number = next_candidate();
  if (claim(fault.site))
    campaign->Progress.LastDiscovery = campaign->Progress.Executions;
  /* The process may not survive the minimization of a fault that corrupts memory. */
  struct causes causes = {0};
  write_trace(&sequence, fault, causes, create_file("candidates/%llu.original", number));
  /* Much that an entry point does is as slow as a hang. */
  if (fault.kind != HangFault || mode < CampaignFuzzTargets)
    minimize(&sequence, fault);
  if (mode < CampaignFuzzTargets)
    causes = find_causes(&sequence, fault);
  write_trace(&sequence, fault, causes, create_file("candidates/%llu.minimal", number));
  /* The input joins the kept corpus, so that the next campaign finds the fault at once. */
  static uint8_t encoded[2 * TV_MAX_DATA];
  write_file("candidates/%llu", number, encoded, tv_encode(&sequence, encoded, sizeof encoded));
  record_siblings(&sequence, fault);
  free(copy);
}

/* Distinguishes a hang from a slow execution. That is expensive, so it is tried a few times for
 * each stack, and gets a sixth of the time. The site of FAULT becomes the loop, if that is known.
 */
static int is_hang(const struct tv_sequence *sequence, struct fault *fault) {
  static unsigned spent;
  const unsigned age = 64 - __builtin_clzll(campaign->Progress.Executions | 1 << 16);
  if (spent > 10 * LONG_LIMIT + ticks / 6 || !claim_one_of(tv_mix(~fault->site, age), 2))
    return 0;
  const clock_t start = clock();
  execute(sequence, (struct execution_options){.limit = LONG_LIMIT, .detects_hangs = 1});
  spent += outcome.ticks;
  const int is_waiting = outcome.ticks > LONG_LIMIT && clock() - start < CLOCKS_PER_SEC / 100;
  /* A recursion may need more than the normal limit to exhaust the stack. */
  if (outcome.count && outcome.faults[outcome.count - 1].kind == StackFault) {
    *fault = outcome.faults[outcome.count - 1];
    fault->proximity = proximity_to_change();
    return 1;
  }
  if (outcome.stuck_at)
    fault->site = outcome.stuck_at;
  /* Decompressors and interpreters are often slow, and the driver needs seconds to see that. */
  return outcome.is_slow &&
         (outcome.stuck_at ||
          (!is_waiting && (mode < CampaignFuzzTargets || claim_one_of(tv_mix(HangFault, age), 2))));
}

/* Records FAULT unless it is known, and returns true if it did. Variants of a known fault, and
 * faults that do not involve the change, each get a tenth of the time. */
static int examine(const uint8_t *data, size_t size, const struct tv_sequence *sequence,
                   struct fault fault) {
  enum { PROMISING, VARIANT, UNRELATED };
  static unsigned spent[UNRELATED + 1];
  const uint64_t key = tv_mix(fault.site, 8 + fault.proximity);
  const int class = changed_blocks.count && !fault.proximity     ? UNRELATED
                    : fault.kind != HangFault && is_claimed(key) ? VARIANT
                                                                 : PROMISING;
  if (!is_requested(fault.kind) ||
      (class != PROMISING && spent[class] > 3 * LONG_LIMIT + ticks / 10))
    return 0;
  const unsigned start = ticks;
  claim(key);
  const int is_recorded =
      (fault.kind != HangFault || is_hang(sequence, &fault)) && is_new(sequence, fault);
  if (is_recorded)
    record(data, size, fault);
  spent[class] += ticks - start;
  return is_recorded;
}

int examine_faults(const uint8_t *data, size_t size, const struct tv_sequence *sequence) {
  struct outcome first = outcome;
  const int proximity = proximity_to_change();
  int is_recorded = 0;
  for (unsigned i = 0; i < first.count; i++) {
    first.faults[i].proximity = proximity;
    is_recorded |= examine(data, size, sequence, first.faults[i]);
  }
  return is_recorded;
}
