/* SPDX-License-Identifier: Apache-2.0 */
/* The entry points for libFuzzer, and the processes in which executions run. Part of fuzz.c. */
#ifndef TRANSVER_FUZZ_PROCESSES_H
#define TRANSVER_FUZZ_PROCESSES_H

/* The initial process never runs the program, and supervises a child that runs libFuzzer. If an
 * execution ends that child, as a violation does, the supervisor repeats it in a new process.
 * Unless this confirms a violation, libFuzzer restarts from its corpus. After MAX_RESTARTS, the
 * supervisor forks every execution; libFuzzer's process is too large to fork quickly. */
enum { MAX_RESTARTS = 5 };
static long long end_of_round = LLONG_MAX; /* in milliseconds */
static int has_run_limit; /* the result should not depend on the speed of the machine */
static int to_supervisor, from_supervisor, null_file;
static char directory[PATH_MAX]; /* each execution starts in this empty directory */

static void at_comparison_limit(void);

static void set_input(const unsigned char *data, size_t size) {
  shared->size = size < sizeof shared->data ? size : sizeof shared->data;
  memmove(shared->data, data, shared->size);
#ifdef TRANSVER_WORDS
  unpack(&now, shared->data, shared->size);
  tv_forget_comparisons(&shared->comparisons);
#endif
}

static void run_input(void) {
  for (int file = 0; file < 3; file++)
    dup2(null_file, file);
#ifdef TRANSVER_WORDS
  if (chdir(directory))
    _exit(2);
  tv_active_log = &shared->comparisons;
#endif
  run_once(shared->data, shared->size);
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
#ifdef TRANSVER_WORDS
  shared->answers_left = 0;
  empty(directory);
#endif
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
  const int is_found = fails(shared->data, shared->size);
  shared->is_running = 0;
  shared->is_endless &= is_found;
  if (!is_found) {
    *shared->site = 0;
    return;
  }
  if (getenv("TRANSVER_FAILING")) /* libFuzzer does not add this input to its corpus */
    write(open(getenv("TRANSVER_FAILING"), O_WRONLY | O_CREAT | O_TRUNC, 0644), shared->data,
          shared->size);
#ifdef TRANSVER_WORDS
  minimize(shared->data, shared->size, has_run_limit ? 2500 : 200, fails);
#endif
  _exit(FOUND_STATUS);
}

static void run_in_process(void) {
#if defined TRANSVER_TASK && !defined TRANSVER_ENDS && !defined REPORTS_TIMEOUT
  max_surplus = surplus < INITIAL_SURPLUS + 2LL * SURPLUS_PER_RUN * shared->runs
                    ? LLONG_MAX
                    : surplus + SURPLUS_PER_RUN;
#endif
  shared->is_running = 1;
  if (!sigsetjmp(after_run, 1))
    run_input();
  tv_restore_state(0, 0);
  at = given_count = 0;
  candidate_kind = AutomatonFault;
  shared->is_endless = 0;
#ifdef HAS_SANITIZER
  free_blocks();
#endif
#ifdef TRANSVER_ENDS
  end_hang_check();
#endif
#ifdef TRANSVER_WORDS
  tv_active_log = 0;
  memset(&requested, 0, sizeof requested);
  if (has_files)
    empty(directory);
  has_files = 0;
#endif
  shared->is_running = 0;
}

static void run_in_new_process(void) {
  char answer;
  memset(shared->counters, 0, counter_count());
  if (write(to_supervisor, "", 1) != 1 || read(from_supervisor, &answer, 1) != 1)
    _exit(2);
  memcpy(__start___sancov_cntrs, shared->counters, counter_count());
}

/* Adds CHANGE to the value of libFuzzer's option NAME, which stays positive. */
static void adjust_option(char **options, const char *name, long change) {
  for (; change && *options; options++)
    if (strncmp(*options, name, strlen(name)) == 0) {
      const long long value = atoll(*options + strlen(name)) + change;
      asprintf(options, "%s%lld", name, value > 0 ? value : 1);
    }
}

static void require(int succeeded) {
  if (succeeded)
    return;
  perror("transver: cannot start the fuzzer");
  _exit(2);
}

/* Returns only in a new child, with the number of earlier ones. */
static int supervise(void) {
  for (int restarts = 0;; restarts++) {
    int requests[2], answers[2];
    require(!pipe2(requests, O_CLOEXEC) && !pipe2(answers, O_CLOEXEC));
    const pid_t fuzzer = fork();
    require(fuzzer >= 0);
    close(requests[fuzzer != 0]);
    close(answers[fuzzer == 0]);
    if (fuzzer == 0) {
      to_supervisor = requests[1];
      from_supervisor = answers[0];
      return restarts;
    }
    for (char request; read(requests[0], &request, 1) == 1; write(answers[1], "", 1))
      exit_if_input_fails();
    close(requests[0]);
    close(answers[1]);
    const int status = wait_for(fuzzer);
    if (shared->is_running)
      exit_if_input_fails();
    else if (status == 0 || restarts >= MAX_RESTARTS)
      _exit(status);
  }
}

int LLVMFuzzerInitialize(int *count, char ***options) {
  for (int i = 0; i < *count; i++)
    has_run_limit |= strncmp((*options)[i], "-runs=", strlen("-runs=")) == 0;
  shared = mmap(0, sizeof *shared + counter_count(), PROT_READ | PROT_WRITE,
                MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  null_file = open("/dev/null", O_RDWR | O_CLOEXEC);
  require(shared != MAP_FAILED && null_file >= 0 && open_progress());
  known_sites = getenv("TRANSVER_KNOWN");
  if (getenv("TRANSVER_SECONDS"))
    end_of_round = current_milliseconds() + 1000 * atoll(getenv("TRANSVER_SECONDS"));
  shared->begun = time(0);
#ifdef TRANSVER_WORDS
  shared->comparisons.code_end = UINTPTR_MAX;
  shared->comparisons.informs_libfuzzer = 1;
  tv_on_comparison_limit = at_comparison_limit;
  char name[] = "run-XXXXXX";
  require(mkdtemp(name) && realpath(name, directory));
#endif
  const int restarts = supervise();
#ifdef TRANSVER_WORDS
  empty(directory);
#endif
  adjust_option(*options, "-seed=", restarts);
  adjust_option(*options, "-runs=", -shared->runs);
  adjust_option(*options, "-max_total_time=", restarts ? shared->begun - time(0) : 0);
#ifndef TRANSVER_FORKS
  is_persistent = restarts < MAX_RESTARTS && separate_heaps();
#endif
  return 0;
}

/* Returns whether the execution was abandoned after LIMIT comparisons. */
static int execute(const unsigned char *data, size_t size, unsigned long long limit) {
  const long timeouts = shared->timeouts;
  checked_position = 0;
  tv_comparison_limit = limit;
  set_input(data, size);
  if (is_persistent)
    run_in_process();
  else
    run_in_new_process();
  if (shared->timeouts != timeouts) {
    progress->timeouts++;
#ifdef REPORTS_TIMEOUT
    if (!timeouts && getenv("TRANSVER_SLOW")) {
      write(creat(getenv("TRANSVER_SLOW"), 0644), data, size);
      if (!known_sites)
        _exit(0);
    }
#endif
  } else if (tv_comparison_total <= tv_comparison_limit) {
    progress->usual_comparisons = (31 * progress->usual_comparisons + tv_comparison_total) / 32;
  }
  return tv_comparison_limit && tv_comparison_total > tv_comparison_limit;
}

int LLVMFuzzerTestOneInput(const unsigned char *data, size_t size) {
  static int is_saved;
  /* Not earlier, because the state includes libFuzzer's thread-local variables. */
  if (is_persistent && !is_saved)
    is_persistent = is_saved = tv_save_state(TV_RESET_C_LIBRARY, null_file);
  shared->runs++;
  progress->executions++;
  const int is_abandoned = execute(data, size, comparison_limit());
  if (add_coverage() && is_abandoned)
    execute(data, size, -1ull);
  /* libFuzzer 14 gives up if no seed has any coverage. */
  __attribute__((section("__libfuzzer_extra_counters"),
                 used)) static volatile unsigned long has_run;
  has_run = 1;
  if (current_milliseconds() > end_of_round)
    _exit(0);
  return 0;
}

#endif
