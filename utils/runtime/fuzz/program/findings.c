/* SPDX-License-Identifier: Apache-2.0 */
#include "findings.h"
#include "../../hangs/hangs.h"
#include "environment.h"
#include "execution.h"
#include "program.h"
#include "progress.h"
#include "values.h"
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const char *tv_known_sites;

static char site[MAX_SITE];
/* It stays the same if the program itself calls reach_error(). */
static enum FaultKind kind = AutomatonFault;

void tv_forget_finding(void) { kind = AutomatonFault; }

/*===-- Sites --------------------------------------------------------------===*/

static int is_listed(int length) {
  char word[MAX_SITE + 2];
  snprintf(word, sizeof word, " %.*s ", length, site);
  for (const char *next = tv_known_sites; *next; next++) {
    int same = 0; /* not strstr(), whose arguments would guide the mutator */
    while (word[same] && word[same] == next[same])
      same++;
    if (!word[same])
      return 1;
  }
  return 0;
}

/* Returns whether a failure at `site` counts. While an input is minimized, only its own does. */
static int is_new_site(void) {
  if (!tv_known_sites)
    return 1;
  if (*tv_shared->site)
    return strcmp(site, tv_shared->site) == 0;
  if (is_listed(MAX_SITE) || is_listed((int)strcspn(site, ":")))
    return 0;
  if (!tv_execution.is_persistent)
    memcpy(tv_shared->site, site, sizeof site);
  return 1;
}

/* Sets `site` for a call of the function whose frame is FRAME. */
static void set_call_site(void *const *frame) {
  if (!tv_known_sites)
    return;
  void *const *outer = frame[0];
  /* The program may have overwritten its stack. */
  const int has_caller = outer > frame && (char *)(outer + 2) < tv_execution.stack_begin;
  const unsigned long base = (uintptr_t)site,
                      distance = has_caller ? base - (uintptr_t)outer[1] : 0;
  snprintf(site, sizeof site, "%lx:%lx", base - (uintptr_t)frame[1],
           distance < 1ul << 30 ? distance : 0);
}

/* Sets `site` to the first word of TEXT. */
static void set_named_site(const char *text) {
  snprintf(site, sizeof site, "%.*s", (int)strcspn(text, " :\n"), text);
}

/*===-- Failing ------------------------------------------------------------===*/

static void write_finding(void) {
  const char *name = getenv("TRANSVER_FOUND");
  FILE *file = name ? fopen(name, "w") : 0;
  if (!file)
    return;
  tv_write_values(file);
  if (tv_known_sites)
    fprintf(file, "site %s\n", site);
  fprintf(file, "fault %s\n", FaultNames[kind]);
  fclose(file);
}

/* Ends the execution, with a finding unless `site` is known. */
static _Noreturn void fail(void) {
  if (!is_new_site())
    tv_abandon_execution();
  if (tv_execution.is_persistent)
    _exit(RETRY_STATUS);
  tv_start_watchdog();
  write_finding();
  if (tv_fuzzed.reads_input)
    tv_write_environment();
  if (tv_fuzzed.runs_under_afl) {
    signal(SIGTRAP, SIG_DFL);
    raise(SIGTRAP);
  }
  tv_finish_execution(FOUND_STATUS);
}

void tv_fail_as(enum FaultKind fault) {
  set_named_site(FaultNames[kind = fault]);
  fail();
}

void reach_error(void) {
  set_call_site(__builtin_frame_address(0));
  fail();
}

void __transver_on_hang(const struct HangReply *reply) {
  if ((tv_shared->is_endless = reply->Verdict == HangInfinite))
    tv_fail_as(HangFault);
}

/*===-- Sanitizers ---------------------------------------------------------===*/

/* These replace the reports of invalid accesses, which the process would not survive. */
#define ON_ACCESS(access)                      \
  void __wrap___asan_report_##access(void) {   \
    kind = MemoryFault;                        \
    set_call_site(__builtin_frame_address(0)); \
    fail();                                    \
  }
#include "../core/faults.def"

__attribute__((weak)) void __msan_unpoison_string(const volatile char *text);

/* Ends the execution at the first line of a report, because the rest is slow. Overlapping arguments
 * violate no property. */
void __sanitizer_on_print(const char *text) {
  if (!tv_fuzzed.has_sanitizer || !tv_execution.is_running || kind != AutomatonFault)
    return;
  if (__msan_unpoison_string)
    __msan_unpoison_string(text);
  const char *heading = strstr(text, "Sanitizer: ");
  if (!heading || strstr(text, "param-overlap"))
    return;
  kind = MemoryFault;
  set_named_site(heading + strlen("Sanitizer: "));
  if (!tv_execution.is_persistent || is_new_site())
    fail();
  tv_comparison_limit = 0; /* ends the execution once the sanitizer has released its locks */
}

__attribute__((weak)) void __ubsan_get_current_report_data(const char **kind, const char **message,
                                                           const char **file, unsigned *line,
                                                           unsigned *column, char **address);

void __ubsan_on_report(void) {
  const char *unused;
  char *address;
  unsigned line, column;
  if (!tv_fuzzed.finds_undefined_behavior || !tv_execution.is_running || kind != AutomatonFault)
    return;
  __ubsan_get_current_report_data(&unused, &unused, &unused, &line, &column, &address);
  snprintf(site, sizeof site, "line%u", line);
  /* The sanitizer holds its locks, so the execution continues after a known report. */
  if (is_new_site()) {
    kind = ArithmeticFault;
    fail();
  }
}
