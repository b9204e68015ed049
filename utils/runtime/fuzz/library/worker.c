/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a generated harness (utils/runtime/fuzz/harness) inside libFuzzer's loop for `transver
 * check`. Compared with a plain build of the harness, each execution starts from the library's
 * initial state, and a fault does not end the process.
 *
 *   execution     runs a sequence of calls, and survives its faults
 *   findings      records the new faults, after `minimize` has shrunk them and `causes` varied them
 *   campaign      what the workers share
 *   code          the library's blocks, and the change under review
 *   schedule      chooses inputs to mutate, with `mutator`, `operands` and `tokens`
 *   sweep         varies an input systematically
 *   neighbors     varies its calls systematically
 *   command-line  finds the arguments for a program */
#include "../core/signals.h"
#include "../core/supervisor.h"
#include "campaign.h"
#include "code.h"
#include "command-line.h"
#include "execution.h"
#include "findings.h"
#include "mutator.h"
#include "neighbors.h"
#include "operands.h"
#include "schedule.h"
#include "sweep.h"
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/resource.h>
#include <unistd.h>

/*--- Dividing the time ---*/

static unsigned *suspended_until, huge_ticks, slow_ticks;

/* Huge inputs get a tenth of the time. */
int may_be_slow(void) { return huge_ticks * 10 <= ticks; }

/* Allows a multiple of the mean time of the executions that end. The first ones get the most. */
static void update_extra_ticks(void) {
  enum { FIRST_COUNT = 16, MOST = 4 * NORMAL_LIMIT };
  static uint64_t count, ended, total;
  if (!outcome.is_slow && !outcome.is_huge)
    ended++, total += outcome.ticks;
  extra_ticks = ++count < FIRST_COUNT || 3 * total > MOST * ended ? MOST : 3 * total / (ended + 1);
}

/* A step that keeps timing out is suspended, so that the other steps get their share. */
static void account_for_time(void) {
  update_extra_ticks();
  if (outcome.is_huge) {
    huge_ticks += outcome.ticks;
  } else if (outcome.is_slow) {
    slow_ticks += outcome.ticks;
    suspended_until[outcome.last_step - tv_steps] =
        ticks + outcome.ticks * (tv_step_count < 40 ? tv_step_count / 2 : 20);
  }
}

static size_t used_stack; /* In bytes, by the latest input. */
static int has_run_seeds;

int next_variant(struct tv_sequence *sequence) {
  has_run_seeds = 1;
  if (deepen(sequence, used_stack) || (!tv_random(8) && take_failure_variant(sequence)) ||
      (!tv_random(4) && take_neighbor(sequence)))
    return 1;
  if (is_walking())
    return take_step(sequence);
  /* Four of five mutations continue from the latest input. */
  if (!tv_random(4) && mutate_compared(sequence, NULL))
    return 1;
  return sweep_count && !tv_random(mode >= CampaignFuzzTargets ? 4 : 2) && take_variant(sequence);
}

/*--- Starting a process ---*/

/* Keeps this process from dying in the same way as its predecessors. */
static void avoid_fatal_inputs(void) {
  if (worker->Input) {
    claim(worker->Input);
    claim_one_of(tv_mix(~worker->Step, 0), 2);
  }
  for (uint64_t i = 0; i < tv_step_count; i++)
    if (!tv_steps[i].produces && !(tv_steps[i].flags & TV_PARSER) &&
        is_claimed(tv_mix(tv_mix(~i, 0), 0)))
      suspended_until[i] = UINT_MAX;
}

static long long max_executions; /* Of this worker, or -1. */

/* A child that has executed nothing would fare no better the next time. */
static int replaces_child(int status, unsigned restarts) {
  static uint64_t before;
  const int has_executed = worker->Executions != before;
  (void)restarts;
  before = worker->Executions;
  return has_executed && (max_executions < 0 || (status && before < (uint64_t)max_executions));
}

__attribute__((weak)) void tv_initialize_targets(int *argc, char ***argv);

int LLVMFuzzerInitialize(int *argc, char ***argv) {
  join_campaign();
  max_executions = tv_fuzzer_option(*argv, "-runs=");
  if (!getenv("TRANSVER_PROBES"))
    tv_supervise(*argv, (struct tv_supervision){&worker->Executions, replaces_child, NULL});
  if (mode == CampaignFuzzTargets)
    tv_initialize_targets(argc, argv);
  return 0;
}

/* Must run after libFuzzer has installed its handlers. */
static void initialize(void) {
  map_code();
  suspended_until = calloc(tv_step_count, sizeof *suspended_until);
  tv_keeps_calls = mode != CampaignCalls;
  avoid_fatal_inputs();
  initialize_schedule();
  prepare_executions();
  if (getenv("TRANSVER_PROBES")) {
    search_command_line(tv_step_named(getenv("TRANSVER_PROGRAM")), getenv("TRANSVER_PROBES"));
    _exit(EXIT_SUCCESS);
  }
}

/*--- Running an input ---*/

extern __thread uintptr_t __sancov_lowest_stack;

/* Returns true if the execution has reached a new basic block. */
static int record_coverage(void) {
  const size_t added = tv_merge_coverage(campaign->IsCovered, block_count);
  if (!added)
    return 0;
  campaign->Progress.LastDiscovery = campaign->Progress.Executions;
  campaign->Progress.CoveredBlocks += added;
  worker->Discoveries++;
  return 1;
}

/* Lets a later campaign start with this input if the blocks that it has discovered change. */
static void keep_discovery(const uint8_t *data, size_t size, uint32_t name) {
  write_file("candidates/%llu.reaching", name, data, size);
  for (size_t block = 0; block < block_count; block++)
    if (__start___sancov_cntrs[block] && !campaign->FirstInput[block])
      campaign->FirstInput[block] = name;
}

/* Returns true if SEQUENCE only constructs the arguments of a parser and calls it. */
static int only_parses(const struct tv_sequence *sequence) {
  for (unsigned i = 0; i < sequence->count; i++)
    if (sequence->calls[i].step->flags & TV_PARSER)
      return i + 1 == sequence->count &&
             i <= (sequence->calls[i].step->needs[0] ? TV_MAX_OBJECT_ARGUMENTS : 0);
  return 0;
}

static int fits_mode(const struct tv_sequence *sequence) {
  const int entry = mode == CampaignPrograms      ? TV_PROGRAM
                    : mode == CampaignFuzzTargets ? TV_FUZZ_TARGET
                                                  : 0;
  for (unsigned i = 0; i < sequence->count; i++)
    if ((sequence->calls[i].step->flags & TV_ENTRY) != entry)
      return 0;
  return mode == CampaignCalls || only_parses(sequence);
}

/* The driver lets the processes take turns. */
static void wait_for_turn(void) {
  for (const unsigned before = ticks; worker->IsPaused; ticks = before)
    pause();
}

/* Mappings and the C library's allocations accumulate. If the processes together exceed their
 * limit, the largest exits, and its supervisor replaces it. A small one would gain too little. */
static void limit_memory(void) {
  enum { SMALL_MEGABYTES = 400 };
  struct rusage usage;
  getrusage(RUSAGE_SELF, &usage);
  const uint64_t own = worker->Megabytes = usage.ru_maxrss >> 10;
  uint64_t total = 0;
  for (unsigned i = 0; i < CampaignMaxWorkers; i++) {
    if (campaign->Progress.Workers[i].Megabytes > own)
      return;
    total += campaign->Progress.Workers[i].Megabytes;
  }
  if (own > SMALL_MEGABYTES && total > campaign->Progress.MaxMegabytes) {
    worker->Megabytes = 0;
    _exit(EXIT_FAILURE);
  }
}

static uint64_t hash_input(const uint8_t *data, size_t size) {
  uint64_t hash = size;
  for (uint64_t word; size >= sizeof word; data += sizeof word, size -= sizeof word) {
    __builtin_memcpy(&word, data, sizeof word);
    hash = tv_mix(hash, word);
  }
  return tv_mix(hash, tv_read_number(&data, data + size, 8));
}

/* libFuzzer rewards higher execution counts, which any long sequence achieves. */
static int is_long(const struct tv_sequence *sequence) {
  unsigned length = 0;
  for (unsigned i = 0; i < sequence->count; i++)
    length += 3 + sequence->calls[i].repetitions;
  return length > 32;
}

static void run_input(const uint8_t *data, size_t size) {
  static struct tv_sequence sequence;
  wait_for_turn();
  const uintptr_t lowest_stack = __sancov_lowest_stack;
  tv_decode(data, size, &sequence);
  tv_has_run = 1;
  const uint64_t hash = hash_input(data, size);
  if (!fits_mode(&sequence) || is_claimed(hash))
    return;
  worker->Input = hash;
  worker->Executions++;
  __sync_fetch_and_add(&campaign->Progress.Executions, 1);
  chosen = 1 + tv_random(1u << tv_random(5));
  const uint64_t start = tv_microseconds();
  execute(&sequence,
          (struct execution_options){.limit = slow_ticks * 4 > ticks ? SHORT_LIMIT : NORMAL_LIMIT,
                                     .suspended_until = suspended_until});
  finish_variant(outcome.has_failed_allocation);
  used_stack = outcome.is_abandoned ? 0 : lowest_stack - __sancov_lowest_stack;
  const int has_new_block = record_coverage();
  account_for_time();
  int is_rejected =
      (outcome.is_abandoned && !(outcome.has_exited && mode >= CampaignFuzzTargets)) ||
      outcome.is_huge;
  if (has_new_block && !is_rejected)
    keep_discovery(data, size, hash >> 32);
  /* A kept corpus would fill the queue with inputs that have nothing to do with the change. */
  if (update_schedule(data, size, tv_microseconds() - start, is_rejected) ||
      (has_new_block && !outcome.is_slow && !outcome.is_huge &&
       (!changed_blocks.count || sweep_count < SWEEP_CAPACITY / 64)))
    enqueue_sweep(data, size);
  if (mode == CampaignCalls && !is_rejected)
    enqueue_neighbors(&sequence, data, size, has_new_block);
  if (outcome.count)
    is_rejected |= examine_faults(data, size, &sequence);
  /* An input without coverage does not enter the corpus. */
  if (is_rejected || (is_long(&sequence) && !has_new_block)) {
    memset(__start___sancov_cntrs, 0, __stop___sancov_cntrs - __start___sancov_cntrs);
    __sancov_lowest_stack = lowest_stack;
  }
  worker->Input = 0;
  if (worker->Executions % 64 == 0)
    limit_memory();
}

/* libFuzzer runs all seeds before it mutates one. A kept corpus may take longer than a pull request
 * has, so after some seconds, walks get three quarters of the time if a seed has reached a
 * changed function. */
static void walk_between_seeds(void) {
  static uint8_t data[2 * TV_MAX_DATA];
  enum { HEAD_START = 5000000 }; /* In microseconds. */
  if (has_run_seeds || worker->Proximity < CampaignChangedFunction || !are_walks_behind(HEAD_START))
    return;
  const uintptr_t lowest_stack = __sancov_lowest_stack;
  for (int goes_on = is_walking(); goes_on; goes_on = is_within_walk()) {
    static struct tv_sequence sequence;
    if ((tv_random(4) || !take_neighbor(&sequence)) && !take_step(&sequence))
      tv_mutate(&sequence);
    const size_t size = tv_encode(&sequence, data, sizeof data);
    const uint64_t discoveries = worker->Discoveries;
    run_input(data, size);
    if (worker->Discoveries != discoveries && !outcome.count)
      write_file("corpus/%llx", hash_input(data, size), data, size);
    __sancov_lowest_stack = lowest_stack;
    memset(__start___sancov_cntrs, 0, block_count);
  }
  interrupt_walk();
}

/* Runs the seeds that are likely to reach the change, so that walks can start from them. libFuzzer
 * would order them by size, among all others. */
static void run_first_seeds(void) {
  static uint8_t data[2 * TV_MAX_DATA];
  struct dirent **names;
  const char *directory = getenv("TRANSVER_FIRST");
  const int count = scandir(directory, &names, NULL, alphasort);
  for (int i = 0; i < count; i++) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", directory, names[i]->d_name);
    const int file = open(path, O_RDONLY);
    const ssize_t size = read(file, data, sizeof data);
    close(file);
    if (size > 0)
      run_input(data, size);
    memset(__start___sancov_cntrs, 0, block_count);
  }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  if (!block_count) {
    initialize();
    run_first_seeds();
  }
  walk_between_seeds();
  run_input(data, size);
  return 0;
}
