/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a generated harness (utils/runtime/fuzz/harness) inside libFuzzer's loop for `transver
 * check`.
 *
 * Compared with a plain build of the harness, each execution starts from the library's initial
 * state, and a fault does not end the process. Each new fault is minimized and written to
 * $TRANSVER_CAMPAIGN/candidates as a trace of the values drawn (driver/fuzzing/Candidate.h).
 * Recovery is best effort: the driver trusts only the reproducer. */
#include "../../hangs/hangs.h"
#include "../core/comparisons.h"
#include "../core/faults.h"
#include "../core/reset.h"
#include "../core/supervisor.h"
#include "shared-state.h"
#include <dlfcn.h>
#include <execinfo.h>
#include <fcntl.h>
#include <limits.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

struct tv_step;
struct tv_sequence;
static FILE *trace, *memory_file(void);
static const char *hex(const uint8_t *data, size_t size);
static uintptr_t call_site(void **frame, int count);
static void on_limit(int is_one_block), on_unknown_free(void *pointer), on_leave(void);
static int may_run(const struct tv_step *step), may_be_slow(void),
    next_variant(struct tv_sequence *sequence);

#define TV_SUPERVISED
#define TV_TRACE(...) (trace ? (void)(fprintf(trace, __VA_ARGS__), fputc('\n', trace)) : (void)0)
#define TV_ALLOCATION_SITE() call_site(__builtin_frame_address(0), 3)
#define TV_ON_LIMIT on_limit
#define TV_ON_UNKNOWN_FREE on_unknown_free
#define TV_ON_LEAVE on_leave
#define TV_TEMPORARY_FILE memory_file
#define TV_MAY_RUN may_run
#define TV_NEXT_VARIANT next_variant
#define TV_MAY_BE_SLOW may_be_slow
#include "runtime/fuzz/harness/harness-mutator.h"

static struct CampaignState *campaign;
static volatile struct CampaignWorker *worker;
static enum CampaignMode mode;
extern uint8_t __start___sancov_cntrs[], __stop___sancov_cntrs[];
static size_t block_count;

/* Returns the first block from BLOCK on that the latest execution has reached, or block_count. */
static inline size_t next_executed_block(size_t block) {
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

#include "faults.h"

#include "environment.h"
#include "operands.h"
#include "tokens.h"

#include "schedule.h"
#include "sweep.h"

/* Time limits for one execution, in ticks. An entry point processes a whole file. */
enum { SHORT_LIMIT = 1, NORMAL_LIMIT = 8, LONG_LIMIT = 150, ENTRY_FACTOR = 5 };

static const char *directory, *requested_faults;
static int finds_leaks;
static unsigned chosen; /* The number of the automata's choice that is answered with yes. */

static const char *hex(const uint8_t *data, size_t size) {
  static char text[2 * TV_MAX_DATA + 1];
  for (size_t i = 0; i < 2 * size; i++)
    text[i] = "0123456789abcdef"[data[i / 2] >> (i % 2 ? 0 : 4) & 15];
  text[2 * size] = 0;
  return text;
}

/*--- One execution ---*/

static int is_unmarked(const struct tv_block *b) {
  return b->is_live && b->origin == TV_BY_LIBRARY && b->mark != tv_epoch;
}

static int has_unmarked(void) {
  for (unsigned block = 1; block <= tv_block_count; block++)
    if (is_unmarked(&tv_blocks[block]))
      return 1;
  return 0;
}

static void find_leaks(void) {
  tv_epoch++;
  if (!has_unmarked())
    return;
  tv_mark_roots();
  for (const struct tv_section *s = tv_sections; s < tv_sections + 2 && has_unmarked(); s++)
    tv_mark((uintptr_t)s->begin, s->end - s->begin);
  /* A structure is usually allocated from its root, so this reports only the root. */
  for (unsigned block = 1; block <= tv_block_count; block++)
    if (is_unmarked(&tv_blocks[block])) {
      add_fault(LeakFault, tv_blocks[block].site);
      tv_mark_block(block);
    }
}

/* Runs SEQUENCE for at most LIMIT ticks, sets `outcome`, and restores the initial state. */
static void execute(const struct tv_sequence *sequence, unsigned limit) {
  outcome.count = outcome.is_abandoned = outcome.is_slow = outcome.has_exited = 0;
  outcome.invalid_call = 0;
  FILE *const latest_stream = tv_latest_stream();
  start_tick = ticks;
  tick_limit = mode >= CampaignFuzzTargets && limit < LONG_LIMIT ? limit * ENTRY_FACTOR : limit;
  choices_until_yes = chosen;
  tv_forget_comparisons(&comparisons);
  tv_in_execution = 1;
  if (!_setjmp(recovery)) {
    if (mode < CampaignFuzzTargets)
      tv_run_setup();
    tv_run_sequence(sequence);
    /* A program may leave its memory to the system. The base commit shows whether it does. */
    if (finds_leaks && (mode != CampaignPrograms || proximity_to_change()))
      find_leaks();
  } else if ((uintptr_t)__builtin_frame_address(0) - abandoned_stack < 64 << 20) {
    __asan_unpoison_memory_region((void *)abandoned_stack,
                                  (uintptr_t)__builtin_frame_address(0) - abandoned_stack);
  }
  tv_in_execution = 0;
  in_cleanup = 1;
  outcome.is_huge = tv_pumped_size > TV_PADDING;
  /* A fuzz target is written to keep its state, which may be expensive to set up. */
  const int resets =
      mode != CampaignFuzzTargets || outcome.is_abandoned || tv_current->step->flags & TV_STATEFUL;
  if (resets) {
    tv_restore_state(latest_stream, trace);
    tv_file_count = 0;
  }
  for (const struct tv_block *b = tv_blocks + 1; b <= tv_blocks + tv_block_count; b++)
    if (b->is_live && (resets ? b->origin != TV_BY_SYSTEM : b->origin == TV_BY_HARNESS))
      free((void *)b->begin);
  tv_end_execution();
  in_cleanup = 0;
}

#include "minimize.h"

/*--- Recording faults ---*/

/* Returns true if no process has claimed KEY before. */
static int claim(uint64_t key) {
  key |= 1;
  for (unsigned probe = 0; probe < 64; probe++) {
    const uint64_t old = __sync_val_compare_and_swap(
        &campaign->Keys[((key >> 32) + probe) % CampaignMaxKeys], 0, key);
    if (!old || old == key)
      return !old;
  }
  return 0;
}

static int is_claimed(uint64_t key) {
  key |= 1;
  for (unsigned probe = 0; probe < 64; probe++) {
    const uint64_t old = campaign->Keys[((key >> 32) + probe) % CampaignMaxKeys];
    if (!old || old == key)
      return old == key;
  }
  return 0;
}

/* Returns true the first COUNT times that it is called with KEY. */
static int claim_one_of(uint64_t key, unsigned count) {
  while (count--)
    if (claim(tv_mix(key, count)))
      return 1;
  return 0;
}

/* The first sequence that fails at a site may depend on a guess, or on a failed allocation, and a
 * later one may not. A few variants of each site are therefore recorded. */
static int is_new(const struct tv_sequence *sequence, struct fault fault) {
  int fails_allocation = 0;
  for (unsigned i = 0; i < sequence->count; i++)
    fails_allocation |= sequence->calls[i].failing_allocation != 0;
  const uint64_t key = tv_mix(fault.site, fails_allocation + 2 * fault.proximity);
  const int is_expensive = fault.kind == HangFault || fault.kind == StackFault;
  const unsigned age = 64 - __builtin_clzll(campaign->Progress.Executions | 1 << 14);
  return claim(tv_mix(tv_mix(key, age), (uintptr_t)fault.step + fault.region)) &&
         claim_one_of(tv_mix(key, is_expensive ? 0 : age), is_expensive ? 1 : 3);
}

static FILE *create_candidate(unsigned number, const char *suffix) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/candidates/%u%s", directory, number, suffix);
  return fopen(path, "w");
}

static void write_trace(const struct tv_sequence *sequence, struct fault fault, FILE *file) {
  if (!(trace = file))
    return;
  TV_TRACE("fault %s %llx %u", FaultNames[fault.kind],
           (unsigned long long)fault.site + fault.proximity, chosen);
  memset(__start___sancov_cntrs, 0, block_count);
  execute(sequence, limit_for(fault));
  if (outcome.invalid_call)
    TV_TRACE("caller %llu", (unsigned long long)outcome.invalid_call);
  if (proximity_to_change())
    TV_TRACE("changed %d", fault.is_in_change);
  TV_TRACE("end");
  fclose(trace);
  trace = NULL;
}

static void record(const uint8_t *data, size_t size, struct fault fault) {
  static struct tv_sequence sequence;
  uint8_t *copy = memcpy(malloc(size), data, size);
  tv_decode(copy, size, &sequence);
  const unsigned number = __sync_fetch_and_add(&campaign->Progress.CandidateCount, 1);
  if (claim(fault.site))
    campaign->Progress.LastDiscovery = campaign->Progress.Executions;
  /* The process may not survive the minimization of a fault that corrupts memory. */
  write_trace(&sequence, fault, create_candidate(number, ".original"));
  /* Much that an entry point does is as slow as a hang. */
  if (fault.kind != HangFault || mode < CampaignFuzzTargets)
    minimize(&sequence, fault);
  write_trace(&sequence, fault, create_candidate(number, ".minimal"));
  /* The input joins the kept corpus, so that the next campaign finds the fault at once. */
  FILE *input = create_candidate(number, "");
  if (input) {
    static uint8_t encoded[2 * TV_MAX_DATA];
    fwrite(encoded, 1, tv_encode(&sequence, encoded, sizeof encoded), input);
    fclose(input);
  }
  free(copy);
}

#include "command-line.h"

#pragma weak __transver_hang_settings
static void pause_hang_detector(int is_paused) {
  if (&__transver_hang_settings)
    __transver_hang_settings = (struct HangSettings){.is_paused = is_paused, .is_test = 1};
}

static uint64_t stuck_at; /* A hash of the detector's verdict and its loop, or 0. */

/* Ends an infinite execution at the next tick. */
void __transver_on_hang(const struct HangReply *reply) {
  stuck_at = tv_mix(reply->PC, reply->Verdict);
  if (reply->Verdict == HangInfinite)
    tick_limit = 0;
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
  stuck_at = 0;
  pause_hang_detector(0);
  execute(sequence, LONG_LIMIT);
  pause_hang_detector(1);
  spent += ticks - start_tick;
  const int is_waiting = ticks - start_tick > LONG_LIMIT && clock() - start < CLOCKS_PER_SEC / 100;
  /* A recursion may need more than the normal limit to exhaust the stack. */
  if (outcome.count && outcome.faults[outcome.count - 1].kind == StackFault) {
    *fault = outcome.faults[outcome.count - 1];
    fault->proximity = proximity_to_change();
    return 1;
  }
  if (stuck_at)
    fault->site = stuck_at;
  /* Decompressors and interpreters are often slow, and the driver needs seconds to see that. */
  return outcome.is_slow &&
         (stuck_at ||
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
  if (!strstr(requested_faults, FaultNames[fault.kind]) ||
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

/*--- Dividing the time ---*/

static unsigned *suspended_until, huge_ticks, slow_ticks;
static int is_searching;

/* A step that keeps timing out is suspended, so that the other steps get their share. */
static int may_run(const struct tv_step *step) {
  worker->Step = step - tv_steps;
  return !is_searching || step->flags & TV_ENTRY || suspended_until[step - tv_steps] <= ticks;
}

/* Huge inputs get a tenth of the time. */
static int may_be_slow(void) { return huge_ticks * 10 <= ticks; }

static uint64_t microseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * (uint64_t)1000000 + now.tv_nsec / 1000;
}

static void account_for_time(void) {
  const unsigned spent = ticks - start_tick;
  if (outcome.is_huge) {
    huge_ticks += spent;
  } else if (outcome.is_slow) {
    slow_ticks += spent;
    suspended_until[tv_current->step - tv_steps] =
        ticks + spent * (tv_step_count < 40 ? tv_step_count / 2 : 20);
  }
}

extern __thread uintptr_t __sancov_lowest_stack;

/* Returns true if the execution has reached a new basic block. */
static int record_coverage(void) {
  const size_t count = block_count;
  uint8_t unseen = 0;
  for (size_t i = 0; i < count; i++)
    unseen |= __start___sancov_cntrs[i] & ~campaign->IsCovered[i];
  if (!unseen)
    return 0;
  campaign->Progress.LastDiscovery = campaign->Progress.Executions;
  for (size_t i = 0; i < count; i++)
    if (__start___sancov_cntrs[i] && !campaign->IsCovered[i]) {
      campaign->IsCovered[i] = 0xff;
      campaign->Progress.CoveredBlocks++;
    }
  worker->Discoveries++;
  return 1;
}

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
  char path[PATH_MAX];
  directory = getenv("TRANSVER_CAMPAIGN");
  snprintf(path, sizeof path, "%s/state", directory);
  const int file = open(path, O_RDWR);
  campaign = mmap(NULL, sizeof *campaign, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (campaign == MAP_FAILED) {
    perror(path);
    _exit(EXIT_FAILURE);
  }
  close(file); /* The library may take any integer argument for a descriptor. */
  worker = &campaign->Progress.Workers[atoi(getenv("TRANSVER_WORKER"))];
  mode = worker->Mode;
  max_executions = tv_fuzzer_option(*argv, "-runs=");
  if (!getenv("TRANSVER_PROBES"))
    tv_supervise(*argv, (struct tv_supervision){&worker->Executions, replaces_child, NULL});
  if (mode == CampaignFuzzTargets)
    tv_initialize_targets(argc, argv);
  return 0;
}

/* Must run after libFuzzer has installed its handlers. */
static void initialize(void) {
  const size_t blocks = __stop___sancov_pcs - __start___sancov_pcs;
  block_count = blocks < CampaignMaxBlocks ? blocks : CampaignMaxBlocks;
  suspended_until = calloc(tv_step_count, sizeof *suspended_until);
  tv_keeps_calls = mode != CampaignCalls;
  requested_faults = getenv("TRANSVER_FAULTS");
  finds_leaks = strstr(requested_faults, FaultNames[LeakFault]) != NULL;
  pause_hang_detector(1);
  avoid_fatal_inputs();
  initialize_schedule();
  install_handlers();
  comparisons.code_begin = library_begin;
  comparisons.code_end = library_end;
  tv_active_log = &comparisons;
  protect_process();
  if (getenv("TRANSVER_PROBES")) {
    search_command_line(tv_step_named(getenv("TRANSVER_PROGRAM")), getenv("TRANSVER_PROBES"));
    _exit(EXIT_SUCCESS);
  }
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
  const uint64_t start = microseconds();
  is_searching = 1;
  execute(&sequence, slow_ticks * 4 > ticks ? SHORT_LIMIT : NORMAL_LIMIT);
  is_searching = 0;
  used_stack = outcome.is_abandoned ? 0 : lowest_stack - __sancov_lowest_stack;
  const int has_new_block = record_coverage();
  account_for_time();
  int is_rejected =
      (outcome.is_abandoned && !(outcome.has_exited && mode >= CampaignFuzzTargets)) ||
      outcome.is_huge;
  /* A kept corpus would fill the queue with inputs that have nothing to do with the change. */
  if (update_schedule(data, size, microseconds() - start, is_rejected) ||
      (has_new_block && !outcome.is_slow && !outcome.is_huge &&
       (!changed_blocks.count || sweep_count < SWEEP_CAPACITY / 64)))
    enqueue_sweep(data, size);
  if (outcome.count) {
    struct outcome first = outcome;
    for (unsigned i = 0; i < first.count; i++)
      first.faults[i].proximity = proximity_to_change();
    for (unsigned i = 0; i < first.count; i++)
      is_rejected |= examine(data, size, &sequence, first.faults[i]);
  }
  /* An input without coverage does not enter the corpus. */
  if (is_rejected || (is_long(&sequence) && !has_new_block)) {
    memset(__start___sancov_cntrs, 0, __stop___sancov_cntrs - __start___sancov_cntrs);
    __sancov_lowest_stack = lowest_stack;
  }
  worker->Input = 0;
  if (worker->Executions % 64 == 0)
    limit_memory();
}

static void add_to_corpus(const uint8_t *data, size_t size) {
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/corpus/%llx", directory,
           (unsigned long long)hash_input(data, size));
  FILE *file = fopen(path, "w");
  if (!file)
    return;
  fwrite(data, 1, size, file);
  fclose(file);
}

/* libFuzzer runs all seeds before it mutates one. A kept corpus may take longer than a pull request
 * has, so after some seconds, walks get half of the time if a seed has reached the change. */
static void walk_between_seeds(void) {
  static uint8_t data[2 * TV_MAX_DATA];
  enum { HEAD_START = 5000000 }; /* In microseconds. */
  if (has_run_seeds || worker->Proximity < CampaignChangedLine ||
      walk.time + HEAD_START > walk.other_time)
    return;
  const uintptr_t lowest_stack = __sancov_lowest_stack;
  for (int goes_on = is_walking(); goes_on; goes_on = is_within_walk()) {
    static struct tv_sequence sequence;
    for (int attempts = take_step(&sequence) ? 0 : 100; attempts && !tv_mutate_once(&sequence);)
      attempts--;
    const size_t size = tv_encode(&sequence, data, sizeof data);
    const uint64_t discoveries = worker->Discoveries;
    run_input(data, size);
    if (worker->Discoveries != discoveries && !outcome.count)
      add_to_corpus(data, size);
    __sancov_lowest_stack = lowest_stack;
    memset(__start___sancov_cntrs, 0, block_count);
  }
  walk.state = IDLE;
  walk.is_trimming = 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  if (!block_count)
    initialize();
  walk_between_seeds();
  run_input(data, size);
  return 0;
}
