/* SPDX-License-Identifier: Apache-2.0 */
#include "processes.h"
#include "../core/reset.h"
#include "environment.h"
#include "execution.h"
#include "findings.h"
#include "heap.h"
#include "mutator.h"
#include "program.h"
#include "progress.h"
#include "text.h"
#include "values.h"
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { MAX_RESTARTS = 5 };
static long long end_of_round = LLONG_MAX; /* in milliseconds */
static int has_run_limit; /* the result should not depend on the speed of the machine */
static int to_parent, from_parent, null_file;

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

static int wait_for(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR)
    ;
  return WIFEXITED(status) ? WEXITSTATUS(status) : 2;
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
  const int status = wait_for(child);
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

static void run_in_new_process(void) {
  char answer;
  if (write(to_parent, "", 1) != 1 || read(from_parent, &answer, 1) != 1)
    _exit(2);
  tv_receive_coverage();
}

/* Adds CHANGE to the value of libFuzzer's option NAME, which stays positive. */
static void adjust_option(char **options, const char *name, long change) {
  for (; change && *options; options++)
    if (strncmp(*options, name, strlen(name)) == 0) {
      const long long value = atoll(*options + strlen(name)) + change;
      (void)!asprintf(options, "%s%lld", name, value > 0 ? value : 1);
    }
}

static void require(int succeeded) {
  if (succeeded)
    return;
  perror("transver: cannot start the fuzzer");
  _exit(2);
}

/* Returns only in a new child, with the number of earlier ones. */
static int fork_fuzzer(void) {
  for (int restarts = 0;; restarts++) {
    int requests[2], answers[2];
    require(!pipe2(requests, O_CLOEXEC) && !pipe2(answers, O_CLOEXEC));
    const pid_t fuzzer = fork();
    require(fuzzer >= 0);
    close(requests[fuzzer != 0]);
    close(answers[fuzzer == 0]);
    if (fuzzer == 0) {
      to_parent = requests[1];
      from_parent = answers[0];
      return restarts;
    }
    for (char request; read(requests[0], &request, 1) == 1; (void)!write(answers[1], "", 1))
      exit_if_input_fails();
    close(requests[0]);
    close(answers[1]);
    const int status = wait_for(fuzzer);
    if (tv_shared->is_running)
      exit_if_input_fails();
    else if (status == 0 || restarts >= MAX_RESTARTS)
      _exit(status);
  }
}

int LLVMFuzzerInitialize(int *count, char ***options) {
  for (int i = 0; i < *count; i++)
    has_run_limit |= strncmp((*options)[i], "-runs=", strlen("-runs=")) == 0;
  null_file = open("/dev/null", O_RDWR | O_CLOEXEC);
  require(null_file >= 0 && tv_open_progress() &&
          (!tv_fuzzed.reads_input || tv_create_directory()));
  tv_known_sites = getenv("TRANSVER_KNOWN");
  if (getenv("TRANSVER_SECONDS"))
    end_of_round = tv_clock_milliseconds() + 1000 * atoll(getenv("TRANSVER_SECONDS"));
  tv_shared->comparisons.code_end = UINTPTR_MAX;
  tv_shared->comparisons.informs_libfuzzer = 1;
  const int restarts = fork_fuzzer();
  if (tv_fuzzed.reads_input)
    tv_empty_directory();
  adjust_option(*options, "-seed=", restarts);
  adjust_option(*options, "-runs=", -tv_shared->runs);
  adjust_option(*options, "-max_total_time=", restarts ? tv_shared->begun - time(0) : 0);
  tv_execution.is_persistent =
      restarts < MAX_RESTARTS && tv_fuzzed.heap && tv_fuzzed.heap->separate();
  return 0;
}

int tv_execute_input(const unsigned char *data, size_t size, uint64_t limit) {
  const long timeouts = tv_shared->timeouts;
  tv_comparison_limit = limit;
  set_input(data, size);
  if (tv_execution.is_persistent)
    run_in_process();
  else
    run_in_new_process();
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

/* libFuzzer 14 gives up if no seed has any coverage. */
__attribute__((section("__libfuzzer_extra_counters"), used)) static volatile uint64_t has_run;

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
  has_run = 1;
  if (tv_clock_milliseconds() > end_of_round)
    _exit(0);
  return 0;
}

size_t LLVMFuzzerCustomMutator(unsigned char *data, size_t size, size_t capacity, unsigned seed) {
  tv_seed_random(seed);
  return tv_mutate_input(data, size, capacity);
}
