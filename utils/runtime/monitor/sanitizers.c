/* SPDX-License-Identifier: Apache-2.0 */
#include "sanitizers.h"
#include "reports.h"
#include "standard-error.h"
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

OPTIONAL void __sanitizer_set_report_fd(void *), __sanitizer_set_death_callback(void (*)(void));
OPTIONAL void *__interceptor_malloc(size_t), *__interceptor_trampoline_malloc(size_t);

struct sanitizer sanitizer;

#define COMMON_OPTIONS                                                                        \
  "abort_on_error=1:exitcode=0:symbolize=0:color=never:dump_registers=0:handle_sigfpe=0:use_" \
  "sigaltstack=0:"                                                                            \
  "allocator_may_return_null=1:leak_check_at_exit=0"
HOOK const char *__transver_address_options(void) {
  sanitizer.is_linked = 1;
  return COMMON_OPTIONS ":halt_on_error=0:suppress_equal_pcs=0:print_legend=0:"
                        "detect_odr_violation=0:detect_stack_use_after_return=1";
}
HOOK const char *__transver_leak_options(void) {
  const int is_alone = !sanitizer.is_linked;
  sanitizer.is_linked = sanitizer.checks_leaks = 1;
  return is_alone ? COMMON_OPTIONS ":handle_segv=0:handle_sigbus=0:use_unaligned=1"
                  : "use_unaligned=1";
}

/* Consumes the frames at *TEXT. Returns null if there are none. */
static struct stack *take_stack(const char **text, const char *where) {
  uintptr_t addresses[MAX_FRAMES];
  unsigned count = 0;
  for (unsigned long address; sscanf(*text, "%*[ ]#%*u %lx", &address) == 1;) {
    if (count < MAX_FRAMES)
      addresses[count++] = address;
    *text += strcspn(*text, "\n");
    *text += !!**text;
  }
  return count ? store_stack(where, addresses, count) : 0;
}

/* Returns the innermost source location of STACK that is the program's, or null. */
static const char *own_location(const struct stack *stack) {
  symbolize(stack);
  for (unsigned i = 0; i < stack->count; i++)
    for (const struct frame *frame = symbol_at(stack->addresses[i])->frames; frame;
         frame = frame->caller) {
      if (*frame->location && !strstr(frame->location, ":0:0") && !is_generated(frame) &&
          strncmp(frame->location, "/usr/include/", strlen("/usr/include/")))
        return frame->location;
      if (strcmp(frame->function, "main") == 0)
        return 0;
    }
  return 0;
}

static const char *describe_fault(const struct stack *stack, const char *property,
                                  const char *fault) {
  static char where[4096], address[48];
  const char *location = own_location(stack);
  /* The first frame may be the sanitizer's own, and the same for many operations. */
  snprintf(address, sizeof address, "0x%lx from 0x%lx",
           (unsigned long)(stack->count > 0 ? stack->addresses[0] : 0),
           (unsigned long)(stack->count > 1 ? stack->addresses[1] : 0));
  snprintf(where, sizeof where, "%s: %s: %s", location ? location : address, property, fault);
  return intern(where);
}

/* Raises the violation that sanitizer.text describes: a message, and stacks with titles. A
 * suppression may name memory-safety or its PART. */
static void raise_fault(const char *part, const char *fault) {
  static char message[1024], details[sizeof sanitizer.text];
  const int error = errno;
  lock();
  read_options();
  const char *rest = strstr(sanitizer.text, "\n    #0 ");
  rest = rest ? rest + 1 : strchr(sanitizer.text, 0);
  snprintf(message, sizeof message, "%.*s", (int)(rest - sanitizer.text) - 1, sanitizer.text);
  const struct stack *first = take_stack(&rest, "");
  first = first ? first : store_stack("", 0, 0);
  const char *const wheres[] = {describe_fault(first, "memory-safety", fault),
                                describe_fault(first, part, fault)};
  int is_reported = 1;
  report_length = 0, *report_text = 0;
  for (const struct stack *stack = first; stack || *rest; stack = take_stack(&rest, "")) {
    for (int i = 0; stack && i < 2; i++)
      is_reported &= !is_suppressed(store_stack(wheres[i], stack->addresses, stack->count));
    if (stack && stack != first)
      append_stack(stack);
    const int length = strcspn(rest, "\n");
    if (length)
      append("  %.*s\n", length, rest);
    rest += length + !!rest[length];
  }
  snprintf(details, sizeof details, "%.*s", (int)sizeof details - 1, report_text);
  first = store_stack(wheres[0], first->addresses, first->count);
  unlock();
  struct finding finding = {0, message, "", 0, 0, 1};
  if (is_reported)
    raise_violation((struct violation){wheres[0], 0, &finding, details, first});
  errno = error;
}

/* Raises the leak or the error in sanitizer.text, which the piece NEXT follows. */
static void end_paragraph(const char *next) {
  char fault[80];
  unsigned long bytes, blocks;
  if (sscanf(sanitizer.text, "%*s leak of %lu byte(s) in %lu", &bytes, &blocks) == 2) {
    snprintf(fault, sizeof fault, "%lu byte%s in %lu block%s leaked", bytes, bytes == 1 ? "" : "s",
             blocks, blocks == 1 ? "" : "s");
    raise_fault("valid-memtrack", fault);
  } else if (!strstr(sanitizer.text, "LeakSanitizer") &&
             sscanf(next, "SUMMARY: %*s %79s", fault) == 1) {
    raise_fault(strstr(fault, "-free") && !strstr(fault, "use-after") ? "valid-free"
                                                                      : "valid-deref",
                fault);
  }
  sanitizer.length = 0, *sanitizer.text = 0;
}

HOOK void __transver_sanitizer_prints(const char *piece) {
  if (!sanitizer.is_silenced)
    return;
  const char *start = strstr(piece, "ERROR: AddressSanitizer: ");
  start = start ? start : strstr(piece, "ERROR: LeakSanitizer: ");
  const int is_summary = strncmp(piece, "SUMMARY: ", strlen("SUMMARY: ")) == 0;
  if (start) {
    sanitizer.is_reporting = 1, sanitizer.length = 0;
    piece = start + strlen("ERROR: ");
  } else if (sanitizer.is_reporting) {
    if (is_summary || strstr(piece, "irect leak of "))
      end_paragraph(piece);
    if (is_summary) {
      sanitizer.is_reporting = 0;
      return;
    }
  } else if (strncmp(piece + (*piece == '\n'), "==", 2) == 0) {
    /* A warning about coroutines or a failed allocation, which matters only if the sanitizer dies.
     */
    sanitizer.length = sanitizer.escape ? sanitizer.length : 0;
  } else {
    /* Another sanitizer of the program's build may speak. */
    if (!strstr(piece, "Shadow bytes") && !strstr(piece, "DEADLYSIGNAL") && !sanitizer.escape)
      syscall(SYS_write, STDERR_FILENO, piece, strlen(piece));
    return;
  }
  snprintf(sanitizer.text + sanitizer.length, sizeof sanitizer.text - sanitizer.length, "%s",
           piece);
  sanitizer.length += strlen(sanitizer.text + sanitizer.length);
}

static void on_sanitizer_death(void) {
  if (sanitizer.escape)
    __builtin_longjmp(sanitizer.escape, 1);
  if (!strstr(sanitizer.text, "==ABORTING"))
    __transver_tell(sanitizer.text);
}

/* The sanitizer forgets the descriptor in a child process. */
static void silence_sanitizer(void) { __sanitizer_set_report_fd((void *)(1 << 30)); }

__attribute__((constructor(101))) static void take_over_reports(void) {
  if (!sanitizer.is_linked)
    return;
  if (malloc != __interceptor_malloc && malloc != __interceptor_trampoline_malloc)
    print_warning(
        "transver: warning: heap checks are disabled: the program uses its own allocator");
  silence_sanitizer();
  pthread_atfork(0, 0, silence_sanitizer);
  __sanitizer_set_death_callback(on_sanitizer_death);
  sanitizer.is_silenced = 1;
}
