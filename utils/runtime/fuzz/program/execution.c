/* SPDX-License-Identifier: Apache-2.0 */
#include "execution.h"
#include "../../hangs/hangs.h"
#include "environment.h"
#include "findings.h"
#include "program.h"
#include "progress.h"
#include "values.h"
#include <stdlib.h>
#include <unistd.h>

#pragma weak __transver_hang_settings
#pragma weak __transver_examine_signal

struct execution tv_execution;

/*===-- Limits -------------------------------------------------------------===*/

void tv_start_watchdog(void) {
  enum { WATCHDOG_MILLISECONDS = 5000 };
  tv_set_timer(ITIMER_PROF, 0, 0);
  tv_set_timer(ITIMER_REAL, WATCHDOG_MILLISECONDS, 0);
}

static long allowed_milliseconds(void) {
  enum { MILLISECONDS = 40 };
  /* If executions time out before their first input, they are all the same. Let one run longer. */
  if (tv_fuzzed.is_task && !tv_shared->wants_choices && tv_shared->timeouts == 1)
    return 100 * MILLISECONDS;
  /* A sanitizer needs more time, unless that is wasted on executions that never end. */
  if (tv_fuzzed.has_sanitizer &&
      (tv_progress->timeouts < 2 || (tv_shared->is_running && !tv_execution.is_persistent)))
    return 5 * MILLISECONDS;
  return MILLISECONDS;
}

/* Returns whether the hang detector takes the execution over. It gets a fifth of the time, unless a
 * finding is being repeated. */
static int start_hang_check(void) {
  enum { CHECK_MILLISECONDS = 200 };
  if (!tv_fuzzed.finds_hangs || tv_execution.hang_check_start ||
      (tv_execution.is_persistent &&
       tv_shared->hang_check_time / 1000 > CHECK_MILLISECONDS * (5 + time(0) - tv_shared->begun)))
    return 0;
  tv_set_timer(ITIMER_PROF, CHECK_MILLISECONDS, 0);
  tv_set_timer(ITIMER_REAL, 50 * CHECK_MILLISECONDS, 0);
  tv_execution.hang_check_start = tv_microseconds();
  tv_comparison_limit = UINT64_MAX;
  *tv_fuzzed.are_released = 1;
  __transver_hang_settings.is_paused = 0;
  return 1;
}

__attribute__((constructor(101))) static void end_hang_check(void) {
  if (!tv_fuzzed.finds_hangs)
    return;
  if (tv_execution.hang_check_start)
    tv_shared->hang_check_time += tv_microseconds() - tv_execution.hang_check_start;
  tv_execution.hang_check_start = *tv_fuzzed.are_released = 0;
  __transver_hang_settings.is_paused = __transver_hang_settings.is_test = 1;
}

static long checked_position; /* in standard input, when the comparison limit was last raised */

/* Abandons the execution, unless it still consumes its input. */
static void at_comparison_limit(void) {
  enum { MAX_BEFORE_READING = 50000 };
  size_t size;
  tv_text_part(0, &size);
  const long position = tv_input_position();
  const int may_read = tv_shared->reads && !tv_has_opened_file() && !position && size &&
                       tv_comparison_total < MAX_BEFORE_READING;
  const int is_stuck = position <= checked_position && !may_read;
  if (is_stuck && start_hang_check())
    return;
  if (!tv_comparison_limit || is_stuck)
    tv_abandon_execution();
  checked_position = position;
  tv_comparison_limit += tv_comparison_limit / 4 + 500;
}

/*===-- Signals ------------------------------------------------------------===*/

/* A finding is recorded on the program's stack, since the handler's is small. */
static sigjmp_buf before_crash;
static volatile enum FaultKind crash;

static void on_invalid_access(const char *address, void *context) {
  const char *stack = tv_execution.stack_begin;
  crash = address <= stack && stack - address <= 64 << 20 ? StackFault : MemoryFault;
  if (crash == StackFault && (tv_execution.hang_check_start || start_hang_check()))
    __transver_examine_signal(HangAtOverflow, context);
  if (crash == StackFault ? tv_fuzzed.finds_stack_overflows : tv_fuzzed.finds_invalid_accesses)
    siglongjmp(before_crash, 1);
}

static void __transver_end_by_signal(int signal, siginfo_t *info, void *context) {
  if (!tv_execution.is_running)
    _exit(RETRY_STATUS);
  if (signal == SIGPROF && start_hang_check())
    return;
  /* A jump out of a sanitizer's allocator could leave it locked. */
  if (signal == SIGPROF && tv_execution.has_allocated && !tv_execution.is_overdue) {
    tv_shared->timeouts++;
    tv_execution.is_overdue = 1;
    tv_set_timer(ITIMER_PROF, 4, 0);
    return;
  }
  if (tv_fuzzed.has_sanitizer)
    tv_shared->timeouts += !tv_execution.is_overdue && (signal == SIGPROF || signal == SIGALRM);
  else if (tv_fuzzed.reads_input && !tv_fuzzed.is_task)
    tv_shared->timeouts += signal == SIGPROF;
  tv_forget_cleanups();
  /* Ignore signals sent by kill(). */
  if ((signal == SIGSEGV || signal == SIGBUS) && info->si_code > 0)
    on_invalid_access(info->si_addr, context);
  tv_abandon_execution();
}

static void handle_signals(void) {
  static int are_handled;
  if (are_handled && !tv_fuzzed.may_handle_signals)
    return;
  are_handled = 1;
  /* Only the common fatal signals, because this may run for every execution. */
  static const int ends[] = {SIGHUP,  SIGINT,    SIGQUIT, SIGILL,  SIGABRT, SIGBUS,
                             SIGFPE,  SIGUSR1,   SIGSEGV, SIGUSR2, SIGPIPE, SIGALRM,
                             SIGTERM, SIGVTALRM, SIGPROF, 0};
  tv_catch_signals(ends, __transver_end_by_signal);
}

/*===-- Starting and ending ------------------------------------------------===*/

void tv_start_execution(void) {
  static char name[] = "program", *no_arguments[] = {name, 0};
  char **arguments = no_arguments;
  int count = 1;
  /* Separates the fuzzer's stack frames from buffers that the program overruns. */
  char gap[1 << 13];
  __asm__ volatile("" : : "r"(gap) : "memory");
  tv_execution.is_running = 1;
  mark_initialized(tv_shared->data, tv_shared->size);
  if (tv_fuzzed.reads_input) {
    tv_unpack_fields(&tv_fields, tv_shared->data, tv_shared->size);
    tv_begin_values(tv_fields.choices.text, tv_fields.choices.size);
    arguments = tv_enter_environment(&count);
    tv_forget_comparisons(&tv_shared->comparisons);
    tv_on_comparison_limit = at_comparison_limit;
    tv_active_log = &tv_shared->comparisons;
  } else {
    tv_begin_values(tv_shared->data, tv_shared->size);
  }
  handle_signals();
  tv_set_timer(ITIMER_PROF, allowed_milliseconds(), 0);
  tv_set_timer(ITIMER_REAL, 10 * allowed_milliseconds(), 0);
  atexit(tv_abandon_execution);
  tv_execution.stack_begin = __builtin_frame_address(0);
  if (tv_shared->is_endless)
    start_hang_check();
  if (sigsetjmp(before_crash, 1))
    tv_fail_as(crash);
  exit(tv_fuzzed.main(count, arguments));
}

void tv_finish_execution(int status) {
  if (tv_execution.is_running) {
    /* Before the jump, during which a sanitizer allocates memory and takes locks. */
    tv_start_watchdog();
    tv_execution.is_running = 0;
    tv_active_log = 0;
    if (tv_fuzzed.reads_input)
      tv_leave_environment();
    if (tv_execution.is_persistent)
      siglongjmp(tv_execution.end, 1);
  }
  tv_send_coverage();
  _exit(status);
}

void tv_abandon_execution(void) { tv_finish_execution(0); }

void tv_reset_execution(void) {
  checked_position = tv_execution.has_allocated = tv_execution.is_overdue = 0;
  tv_shared->is_endless = 0;
  end_hang_check();
  tv_forget_values();
  tv_forget_finding();
  tv_reset_environment();
}
