/* SPDX-License-Identifier: Apache-2.0 */
/* Puts a process back into the state in which the code under test started, so that many executions
 * can run in it. Forking would take longer than most of them.
 *
 * The compiler collects the variables of that code in two sections (common/sections.h). They are
 * copied before the first execution, and copied back after each one. Programs have megabytes of
 * zero-initialized tables and buffers, of which one execution touches little, so only the resident
 * pages of those are restored.
 *
 * Threads, mappings, files and stale contents of the stack are not restored, and a sanitizer's
 * blocks are left to the caller. A fault therefore counts only if a new process repeats it. */
#ifndef TRANSVER_FUZZ_RESET_H
#define TRANSVER_FUZZ_RESET_H

#include "../../common/linkage.h"
#include <stdio.h>

/* What is reset, besides the variables and the descriptors. */
enum tv_reset_scope {
  TV_RESET_STREAMS, /* The streams that an execution has opened are closed. */
  TV_RESET_STANDARD_IO, /* Also, the standard streams and getopt() start anew. */
  /* The C library's variables, its heap and thread-local storage are copied too. Between
   * executions, the caller must keep nothing there. */
  TV_RESET_C_LIBRARY
};

/* The sections of the initialized and of the zero-initialized variables. */
extern const struct tv_section {
  char *begin, *end;
} tv_sections[2] RESERVED(sections);

/* Saves the state. NULL_DEVICE is a descriptor of /dev/null, and higher ones belong to the
 * executions. Returns 0 if that fails, or if forking is faster than TV_RESET_C_LIBRARY. */
int tv_save_state(enum tv_reset_scope scope, int null_device) RESERVED(save_state);

/* Returns the open stream that was opened last. */
FILE *tv_latest_stream(void) RESERVED(latest_stream);

/* Restores the saved state. The streams up to LATEST stay open, and so does OWN. Either may be
 * null. */
void tv_restore_state(FILE *latest, FILE *own) RESERVED(restore_state);

#endif
