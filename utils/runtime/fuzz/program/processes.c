/* SPDX-License-Identifier: Apache-2.0 */
#include "processes.h"
#include "../core/coverage.h"
#include "../core/reset.h"
#include "../core/supervisor.h"
#include "environment.h"
#include "execution.h"
#include "findings.h"
#include "heap.h"
#include "mutator.h"
#include "program.h"
#include "progress.h"
#include "text.h"
#include "values.h"
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX_RESTARTS = 5 };
static long long end_of_round = LLONG_MAX; /* in microseconds */
static int has_run_limit; /* the result should not depend on the speed of the machine */
static int null_file;

static void set_input(const unsigned char *data, size_t size) {
  tv_shared->size = size < sizeof tv_shared->data ? size : sizeof tv_shared->data;
  memmove(tv_shared->data, data, tv_shared->size);
}

/* Writes the current input to the file that VARIABLE names. Returns whether there is one. */
static int save_input(const char *variable) {
  const char *name = getenv(variable);
  mark_initialized(tv_shared->data, tv_shared->size);
  if (name)
    (void)!write(creat(name, 0644), tv_shared->data, tv_shared->size);
  return name != 0;
}

static _Noreturn void run_input(void) {
  for (int file = 0; file < 3; file++)
    dup2(null_file, file);
  tv_start_execution();
}

/* Returns whether this input causes a violation in a new process. */
static int fails(const unsigned char *data, size_t size) {
  set_input(data, size);
  tv_shared->answers_left = 0;
  if (tv_fuzzed.reads_input)
    tv_empty_directory();
  const pid_t child = fork();
  if (child < 0)
    return 0;
  if (child == 0) {
    setpgid(0, 0);
    run_input();
  }
  const int status = tv_wait_for_child(child);
  kill(-child, SIGKILL); /* kill any processes that the child started */
  return status == FOUND_STATUS;
}

static void exit_if_input_fails(void) {
  const int is_found = fails(tv_shared->data, tv_shared->size);
  tv_shared->is_running = 0;
  tv_shared->is_endless &= is_found;
  if (!is_found) {
    *tv_shared->site = 0;
    return;
  }
  save_input("TRANSVER_FAILING"); /* libFuzzer does not add it to its corpus. */
  if (tv_fuzzed.reads_input)
    tv_minimize_fields(tv_shared->data, tv_shared->size, has_run_limit ? 2500 : 200, fails);
  _exit(FOUND_STATUS);
}

static void run_in_process(void) {
  if (tv_fuzzed.is_task && !tv_fuzzed.finds_hangs && !tv_fuzzed.reports_timeout)
    tv_limit_values();
  tv_shared->is_running = 1;
  if (!sigsetjmp(tv_execution.end, 1))
    run_input();
  tv_restore_state(0, 0);
  if (tv_fuzzed.heap->reset)
    tv_fuzzed.heap->reset();
  tv_reset_execution();
  tv_shared->is_running = 0;
}

static int replaces_child(int status, unsigned restarts) {
  if (!tv_shared->is_running)
    return status != 0 && restarts < MAX_RESTARTS;
  exit_if_input_fails();
  return 1;
}

int LLVMFuzzerInitialize(int *count, char ***options) {
  (void)count;
  has_run_limit = tv_fuzzer_option(*options, "-runs=") >= 0;
  null_file = open("/dev/null", O_RDWR | O_CLOEXEC);
  tv_require_to_start(null_file >= 0 && tv_open_progress() &&
                      (!tv_fuzzed.reads_input || tv_create_directory()));
  tv_known_sites = getenv("TRANSVER_KNOWN");
  if (getenv("TRANSVER_SECONDS"))
    end_of_round = tv_microseconds() + 1000000 * atoll(getenv("TRANSVER_SECONDS"));
  tv_shared->comparisons.code_end = UINTPTR_MAX;
  tv_shared->comparisons.informs_libfuzzer = 1;
  const unsigned restarts = tv_supervise(
      *options, (struct tv_supervision){&tv_shared->runs, replaces_child, exit_if_input_fails});
  if (tv_fuzzed.reads_input)
    tv_empty_directory();
  tv_execution.is_persistent =
      restarts < MAX_RESTARTS && tv_fuzzed.heap && tv_fuzzed.heap->separate();
  return 0;
}

int tv_execute_input(const unsigned char *data, size_t size, uint64_t limit) {
  const long timeouts = tv_shared->timeouts;
  tv_comparison_limit = limit;
  set_input(data, size);
  if (tv_execution.is_persistent) {
    run_in_process();
  } else {
    tv_ask_supervisor();
    tv_receive_coverage();
  }
  if (tv_shared->timeouts != timeouts) {
    tv_progress->timeouts++;
    if (tv_fuzzed.reports_timeout && !timeouts && save_input("TRANSVER_SLOW") && !tv_known_sites)
      _exit(0);
  } else if (tv_comparison_total <= tv_comparison_limit) {
    tv_progress->usual_comparisons =
        (31 * tv_progress->usual_comparisons + tv_comparison_total) / 32;
  }
  return tv_comparison_limit && tv_comparison_total > tv_comparison_limit;
}

int LLVMFuzzerTestOneInput(const unsigned char *data, size_t size) {
  static int is_saved;
  /* Not earlier, because the state includes libFuzzer's thread-local variables. */
  if (tv_execution.is_persistent && !is_saved)
    tv_execution.is_persistent = is_saved = tv_save_state(TV_RESET_C_LIBRARY, null_file);
  tv_shared->runs++;
  tv_progress->executions++;
  const int is_abandoned = tv_execute_input(data, size, tv_next_comparison_limit());
  if (tv_add_coverage() && is_abandoned)
    tv_execute_input(data, size, UINT64_MAX);
  tv_has_run = 1;
  if (tv_microseconds() > end_of_round)
    _exit(0);
  return 0;
}

size_t LLVMFuzzerCustomMutator(unsigned char *data, size_t size, size_t capacity, unsigned seed) {
  tv_seed_random(seed);
  return tv_mutate_input(data, size, capacity);
}
