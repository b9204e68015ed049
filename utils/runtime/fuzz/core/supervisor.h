/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a fuzzer running, although the code under test may end or corrupt its process.
 *
 * The initial process becomes the supervisor, and never runs that code. libFuzzer runs in a child.
 * When the child ends, the supervisor may fork another, which starts from the corpus with a new
 * seed, and with what remains of the limits on executions and time.
 *
 * A child has only the thread that forked it, and finds the files that earlier ones have left. */
#ifndef TRANSVER_FUZZ_SUPERVISOR_H
#define TRANSVER_FUZZ_SUPERVISOR_H

#include "../../common/linkage.h"
#include <stdint.h>
#include <sys/types.h>

struct tv_supervision {
  const volatile uint64_t *executions; /* Of all children, in shared memory. */
  /* Returns whether to replace a child that has ended with STATUS, after RESTARTS earlier ones. */
  int (*replaces)(int status, unsigned restarts);
  void (*on_request)(void); /* See tv_ask_supervisor(). May be null. */
};

/* Returns only in a new child, with the number of earlier ones. The supervisor exits with the
 * status of the last. Must be called before libFuzzer reads its OPTIONS. */
unsigned tv_supervise(char **options, struct tv_supervision how) RESERVED(supervise);

/* Lets the supervisor, whose state is still the initial one, call `on_request`. Waits for that. */
void tv_ask_supervisor(void) RESERVED(ask_supervisor);

/* Returns the value of libFuzzer's option NAME, such as "-runs=", or -1. */
long long tv_fuzzer_option(char **options, const char *name) RESERVED(fuzzer_option);

/* Returns the exit status of CHILD, or 2 if a signal has ended it. */
int tv_wait_for_child(pid_t child) RESERVED(wait_for_child);

/* Ends the process with the message for errno, unless a step of the fuzzer's start SUCCEEDED. */
void tv_require_to_start(int succeeded) RESERVED(require_to_start);

#endif
