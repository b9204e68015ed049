/* SPDX-License-Identifier: Apache-2.0 */
#include "supervisor.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static int requests[2], answers[2]; /* pipes */

void tv_require_to_start(int succeeded) {
  if (succeeded)
    return;
  perror("transver: cannot start the fuzzer");
  _exit(2);
}

int tv_wait_for_child(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR)
    ;
  return WIFEXITED(status) ? WEXITSTATUS(status) : 2;
}

static char **find_option(char **options, const char *name) {
  while (*options && strncmp(*options, name, strlen(name)) != 0)
    options++;
  return options;
}

long long tv_fuzzer_option(char **options, const char *name) {
  const char *option = *find_option(options, name);
  return option ? atoll(option + strlen(name)) : -1;
}

/* Adds CHANGE to the value of the option NAME, which stays positive. */
static void adjust_option(char **options, const char *name, long long change) {
  const long long value = tv_fuzzer_option(options, name);
  if (value >= 0)
    tv_require_to_start(asprintf(find_option(options, name), "%s%lld", name,
                                 value + change > 0 ? value + change : 1) > 0);
}

void tv_ask_supervisor(void) {
  char answer;
  if (write(requests[1], "", 1) != 1 || read(answers[0], &answer, 1) != 1)
    _exit(2);
}

/* Returns when the child has closed its pipe. */
static void serve(void (*on_request)(void)) {
  close(requests[1]);
  for (char request; read(requests[0], &request, 1) == 1; (void)!write(answers[1], "", 1))
    on_request();
  close(requests[0]);
  close(answers[0]);
  close(answers[1]);
}

unsigned tv_supervise(char **options, struct tv_supervision how) {
  enum { SEED_STEP = 1 << 16 }; /* Other fuzzers and later rounds get consecutive seeds. */
  const time_t begun = time(NULL);
  unsigned restarts = 0;
  for (;; restarts++) {
    tv_require_to_start(!how.on_request ||
                        (!pipe2(requests, O_CLOEXEC) && !pipe2(answers, O_CLOEXEC)));
    const pid_t child = fork();
    tv_require_to_start(child >= 0);
    if (child == 0)
      break;
    if (how.on_request)
      serve(how.on_request);
    const int status = tv_wait_for_child(child);
    if (!how.replaces(status, restarts))
      _exit(status);
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (restarts) {
    adjust_option(options, "-seed=", (long long)restarts * SEED_STEP);
    adjust_option(options, "-runs=", -(long long)*how.executions);
    adjust_option(options, "-max_total_time=", begun - time(NULL));
  }
  return restarts;
}
