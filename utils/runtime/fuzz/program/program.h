/* SPDX-License-Identifier: Apache-2.0 */
/* What the fuzzer knows about a single program. The driver compiles fuzz.c to define it. The other
 * modules are the same for all programs, so they are built with TransVer.
 *
 *   processes    libFuzzer's entry points, and where executions run
 *   execution    runs main() once
 *   findings     records how an execution has failed
 *   progress     what the fuzzer learns from the executions
 *   heap         lets the heap be reset
 *   values       the input as nondeterministic values
 *   input        the input as arguments, variables and text, which `environment` provides
 *   mutator      changes an input, with the help of `text`, `parsers` and `dialogue` */
#ifndef TRANSVER_FUZZ_PROGRAM_H
#define TRANSVER_FUZZ_PROGRAM_H

#include "../core/signals.h"
#include <stddef.h>

extern const struct fuzzed_program {
  int (*main)(int count, char **arguments);
  const struct heap *heap; /* Null if its state cannot be reset. */
  int *are_released; /* See common/no-reuse.h. */

  /* Its constants and 0, followed by small numbers and limits. */
  const long long *numbers;
  unsigned constant_count, number_count;
  const char *const *words; /* Its string literals, and common separators. */
  unsigned word_count;
  size_t input_size; /* The most bytes of standard input, and of each file. */

  int reads_input; /* It has more inputs than nondeterministic values. */
  int reads_arguments;
  int is_task; /* It calls __VERIFIER_nondet_*() itself. */
  int may_handle_signals;
  int assumes_memory; /* An execution in which a large allocation fails does not count. */
  int has_sanitizer; /* The reports of AddressSanitizer or MemorySanitizer are findings. */
  int runs_under_afl;

  /* The findings besides reach_error(). */
  int finds_invalid_accesses, finds_stack_overflows, finds_undefined_behavior;
  int finds_hangs; /* It is linked with the hang detector (hangs/hangs.h). */
  /* The first input that times out is written to the file that TRANSVER_SLOW names, if any. */
  int reports_timeout;
} tv_fuzzed RESERVED(fuzzed);

#endif
