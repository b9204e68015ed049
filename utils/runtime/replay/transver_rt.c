/* SPDX-License-Identifier: Apache-2.0 */
/* The runtime library for executing an instrumented program. It supplies the nondeterministic
 * inputs and reports violations.
 *
 * As with the sanitizers, TRANSVER_OPTIONS is a colon-separated list of name=value:
 *
 *   replay=FILE   Read inputs from FILE, one `TYPE VALUE` per line; later inputs are zero.
 *                 With lines `@NAME VALUE`, each __VERIFIER_nondet_NAME has its own sequence.
 *   seed=N        Use pseudo-random inputs.
 *   log=FILE      Log each input and violation with its call stack (innermost first, as
 *                 offsets in the executable).
 *   report=FILE   Append violations to FILE instead of printing them, in every process.
 *                 Use this if a test suite hides or compares the program's output.
 *   explain=FILE  Write the explanation of a violation to FILE (explain.c).
 *   steps=FILE    Write the trace that led to it to FILE (steps.h).
 *   halt=0        Count a violation and continue instead of aborting.
 *   unread=1      See "The results of stubs" below.
 *   endless=1     After the last input, make the program save its state once the hang
 *                 detector fires (hangs.h), and discard output. Needs TRANSVER_ENDS.
 *
 * Without replay or seed, every input is zero. The choices of a monitor are not inputs: see
 * monitor/configurations.c.
 *
 * The interface is weak, because the program may define these functions itself. Instrumented
 * objects have weak fallbacks too, so this library must be linked first and as a whole archive. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "transver_rt.h"
#include "../common/nondet.h"
#include "steps.h"
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>
#if defined(__GLIBC__)
#include <execinfo.h>
#endif

struct runtime runtime;
static struct {
  int is_random, is_by_name, is_endless, is_unread;
  unsigned long long seed;
  FILE *replay, *log;
  unsigned long violations;
  int guesses; /* while positive, inputs are not logged */
  int skips; /* while positive, inputs are zero and do not advance the replay file */
  const void *places[MAX_PLACES]; /* violations already reported */
  unsigned place_count;
} state;

#ifdef TRANSVER_ENDS
#include "../hangs/hangs.h"
#include <signal.h>
#include <sys/time.h>
#include <sys/wait.h>
#endif

void option_error(const char *what, const char *name) {
  fprintf(stderr, "transver: TRANSVER_OPTIONS: %s '%s'%s%s\n", what, name, errno ? ": " : "",
          errno ? strerror(errno) : "");
  exit(2);
}

FILE *open_for(const char *name, const char *mode) {
  FILE *file = fopen(name, mode);
  if (!file)
    option_error("cannot open", name);
  return file;
}

API const char *__transver_where;

/* Reopens the file each time, because the program may close unknown descriptors. A single write
 * keeps the lines of different processes apart. */
void report(const char *line) {
  const int error = errno;
  const int file = open(runtime.report, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0666);
  const struct iovec parts[] = {{(void *)line, strlen(line)}, {"\n", 1}};
  if (file < 0 || writev(file, parts, 2) < 0)
    fprintf(stderr, "transver: TRANSVER_OPTIONS: cannot write '%s': %s\n", runtime.report,
            strerror(errno));
  if (file >= 0)
    close(file);
  errno = error;
}

API void __transver_tell(const char *line) {
  read_options();
  if (*runtime.report)
    report(line);
  else
    print_error_line(line);
}

static void report_violation(void) {
  const char *where = __transver_where;
  if (!where)
    where = "transver: the property is violated";
  if (*where && !print_monitor_report())
    __transver_tell(where);
}

static void report_count(void) {
  fprintf(stderr, "transver: %lu violation%s\n", state.violations,
          state.violations == 1 ? "" : "s");
}

void read_options(void) {
  if (runtime.is_read)
    return;
  runtime.is_read = 1;
  /* Do not disturb the C library's state: preserve errno and avoid strtok(). */
  const int error = errno;
  const char *given = getenv("TRANSVER_OPTIONS");
  char *options = given ? strdup(given) : 0, *rest = options, *option;
  while ((option = strsep(&rest, ":"))) {
    if (!*option)
      continue;
    char *value = strchr(option, '=');
    errno = 0;
    if (!value)
      option_error("expected name=value, got", option);
    *value++ = 0;
    if (strcmp(option, "replay") == 0) {
      state.replay = open_for(value, "r");
      state.is_by_name = getc(state.replay) == '@';
      rewind(state.replay);
    } else if (strcmp(option, "log") == 0) {
      state.log = open_for(value, "w");
    } else if (strcmp(option, "report") == 0) {
      if (strlen(value) >= sizeof runtime.report)
        option_error("file name too long:", value);
      strcpy(runtime.report, value);
    } else if (strcmp(option, "seed") == 0) {
      char *end;
      state.is_random = 1;
      state.seed = strtoull(value, &end, 0);
      if (end == value || *end)
        option_error("invalid number", value);
    } else if (strcmp(option, "endless") == 0) {
      state.is_endless = 1;
    } else if (strcmp(option, "unread") == 0) {
      state.is_unread = 1;
    } else if (strcmp(option, "halt") == 0) {
      runtime.continues = strcmp(value, "0") == 0;
    } else if (!set_monitor_option(option, value) && strcmp(option, "explain") != 0 &&
               strcmp(option, "steps") != 0) { /* explain.c reads these two options */
      option_error("unknown option", option);
    }
  }
  free(options);
  errno = error;
}

/* Logs the call stack, including the frames of this file. */
static void log_calls(void) {
#if defined(__GLIBC__)
  void *addresses[MAX_FRAMES];
  const int count = backtrace(addresses, MAX_FRAMES);
  for (int i = 0; i < count; i++)
    fprintf(state.log, " 0x%lx", (unsigned long)((const char *)addresses[i] - __ehdr_start));
#endif
  fprintf(state.log, "\n");
  fflush(state.log);
}

/* Inputs between a call with 1 and a call with 0 are not logged. They are a verifier's guesses,
 * which the library models replace with real results. */
API void __transver_guesses(int begins) { state.guesses += begins ? 1 : -1; }

/* Brackets the calls that a slice lacks, to replay its inputs (plugin/passes/slice/Rewrite.h). */
API void __transver_skip_inputs(int change) { state.skips += change; }

/*--- The results of stubs ---*/

/* A violation may be real although it involves memory from the stub of an undefined function. It is
 * if it depends only on the result being an allocation: the program never reads the contents, frees
 * it, and then uses it again.
 *
 * The check is a replay under AddressSanitizer with the option `unread=1`. The nondeterministic
 * values that stubs use are not logged, and their results are poisoned. If the first fault is a
 * use after free or a double free of such a result, the line `misused` is logged. */

extern void __asan_poison_memory_region(const volatile void *, size_t) __attribute__((weak));
extern void __asan_set_error_report_callback(void (*)(const char *)) __attribute__((weak));
extern void *__asan_get_report_address(void) __attribute__((weak));
extern int __asan_get_report_access_type(void) __attribute__((weak));
extern const char *__asan_get_report_description(void) __attribute__((weak));
extern int __sanitizer_get_ownership(const volatile void *) __attribute__((weak));
extern size_t __sanitizer_get_allocated_size(const volatile void *) __attribute__((weak));

enum { MAX_HANDED = 256 };
static struct {
  size_t at, size;
} handed[MAX_HANDED];
static unsigned handed_count;

static void judge_fault(const char *report) {
  const char *kind = __asan_get_report_description();
  const size_t at = (size_t)__asan_get_report_address();
  (void)report;
  if (strcmp(kind, "use-after-poison") == 0 && __asan_get_report_access_type())
    return; /* a write to a poisoned result does not depend on its contents */
  if (strcmp(kind, "heap-use-after-free") == 0 || strcmp(kind, "double-free") == 0)
    for (unsigned i = 0; i < handed_count; i++)
      if (at - handed[i].at < handed[i].size)
        fprintf(state.log, "misused\n");
  fflush(state.log);
  _exit(1);
}

API void __transver_makes(void) {
  read_options();
  state.guesses += state.is_unread;
}

/* A stub calls this with the new allocation that it returns, or with null if it returns none. */
API void __transver_hands(const void *block) {
  if (!state.is_unread)
    return;
  if (!block || !__asan_poison_memory_region || !__sanitizer_get_ownership(block) ||
      handed_count == MAX_HANDED)
    _exit(1);
  state.guesses--;
  handed[handed_count].at = (size_t)block;
  handed[handed_count].size = __sanitizer_get_allocated_size(block);
  __asan_poison_memory_region(block, handed[handed_count++].size);
  __asan_set_error_report_callback(judge_fault);
}

/*--- Inputs ---*/

/* splitmix64 */
static unsigned long long draw(void) {
  unsigned long long z = state.seed += 0x9e3779b97f4a7c15u;
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9u;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebu;
  return z ^ (z >> 31);
}

/* Favors small numbers and boundary values. */
static unsigned long long draw_number(void) {
  unsigned long long kind = draw() % 8, value = draw();
  return kind < 3    ? value % 8
         : kind == 3 ? -(value % 8)
         : kind == 4 ? (1ull << value % 64) - 1
         : kind == 5 ? 1ull << value % 64
                     : value;
}

/* A __VERIFIER_nondet function, and the offset of its next value in the replay file. */
struct input_source {
  const char *name;
  long at;
};

/* Copies the next value from the replay file into TEXT, a buffer of SIZE bytes. Returns 0 if there
 * is none. */
static int next_text(struct input_source *by, char *text, size_t size) {
  char line[256];
  size_t length = strlen(by->name);
  if (!state.replay || state.skips > 0)
    return 0;
  if (state.is_by_name)
    fseek(state.replay, by->at, SEEK_SET);
  do {
    if (!fgets(line, sizeof line, state.replay))
      return 0;
  } while (state.is_by_name &&
           (strncmp(line + 1, by->name, length) != 0 || line[length + 1] != ' '));
  by->at = ftell(state.replay);
  line[strcspn(line, "\n")] = 0;
  const char *value = strrchr(line, ' ');
  snprintf(text, size, "%s", value ? value + 1 : line);
  return 1;
}

static void note(const char *type, const char *format, ...) {
  char text[64];
  va_list values;
  if (state.guesses || (!state.log && !__transver_input))
    return;
  va_start(values, format);
  vsnprintf(text, sizeof text, format, values);
  va_end(values);
  if (__transver_input)
    __transver_input(type, text);
  if (state.log) {
    fprintf(state.log, "%s %s", type, text);
    log_calls();
  }
}

static unsigned long long integer(struct input_source *by) {
  char text[256];
  read_options();
  if (next_text(by, text, sizeof text))
    return text[0] == '-' ? (unsigned long long)strtoll(text, 0, 0) : strtoull(text, 0, 0);
  return state.is_random && !state.replay ? draw_number() : 0;
}

static double number(struct input_source *by) {
  char text[256];
  read_options();
  if (next_text(by, text, sizeof text))
    return strtod(text, 0);
  if (!state.is_random || state.replay)
    return 0;
  double small = (double)(long long)draw_number();
  return draw() % 2 ? small : small / 3;
}

#ifdef TRANSVER_ENDS
/* Returns 1 in a child process that may use MILLISECONDS of CPU time. The parent waits for it, and
 * aborts if it does. */
static int try_in_child(long milliseconds) {
  const pid_t child = fork();
  if (child == 0) {
    signal(SIGPROF, SIG_DFL);
    setitimer(ITIMER_PROF, &(struct itimerval){{0, 0}, {0, 1000 * milliseconds}}, 0);
    return 1;
  }
  int status = 0;
  if (child > 0 && waitpid(child, &status, 0) == child && WIFSIGNALED(status) &&
      WTERMSIG(status) == SIGABRT)
    abort();
  return 0;
}

/* Decides whether the program saves its state at PLACE. Once the execution is known to be infinite,
 * each place is tried, since some are the heads of inner loops that terminate. */
static int saves(const void *place) {
  static const void *tried[MAX_PLACES];
  static unsigned count;
  if (!__transver_hang_settings.is_paused || count == MAX_PLACES)
    return 0;
  for (unsigned i = 0; i < count; i++)
    if (tried[i] == place)
      return 0;
  tried[count++] = place;
  return try_in_child(300);
}

/* The woven automaton gets the first chance, because it also yields the steps of the cycle. */
void __transver_on_hang(const struct HangReply *reply) {
  if (reply->Verdict != HangInfinite)
    return;
  __transver_hang_settings.is_paused = 1;
  if (reply->SP && try_in_child(50))
    return;
  fprintf(state.log, "hang %s\nreach_error 0x%lx\n", reply->Message,
          (unsigned long)((uintptr_t)reply->PC - (uintptr_t)__ehdr_start));
  fflush(state.log);
  abort();
}

__attribute__((constructor(101))) static void start_hang_detector(void) {
  read_options();
  const int nowhere = open("/dev/null", O_WRONLY);
  dup2(nowhere, 1);
  dup2(nowhere, 2);
  __transver_hang_settings.is_test = 1;
  __transver_catch_recursion();
}
#else
#define saves(place) 0
#endif

/* Returns whether the replay file has another input. */
static int has_input(void) {
  const int next = state.replay ? getc(state.replay) : EOF;
  if (next != EOF)
    ungetc(next, state.replay);
  return next != EOF;
}

API _Bool __VERIFIER_nondet_bool(void) {
  static struct input_source by = {"bool", 0};
  read_options();
  if (state.is_endless && !has_input())
    return saves(__builtin_return_address(0));
  _Bool value = integer(&by) & 1;
  note("_Bool", "%d", value);
  return value;
}

/* DRAWN takes the value from `by`. The other arguments print `value`. */
#define NONDET(name, type, drawn, ...)          \
  API type __VERIFIER_nondet_##name(void) {     \
    static struct input_source by = {#name, 0}; \
    type value = (type)(drawn);                 \
    note(#type, __VA_ARGS__);                   \
    return value;                               \
  }
#define INTEGER(name, type)                                                             \
  NONDET(name, type, EXTENDED(type, integer(&by)), IS_UNSIGNED(type) ? "%llu" : "%lld", \
         (long long)value)
#define POINTER(name, type) \
  NONDET(name, type, (unsigned long)integer(&by), "0x%lx", (unsigned long)value)
NONDET_INTEGERS(INTEGER)
NONDET_POINTERS(POINTER)
NONDET(float, float, number(&by), "%a", (double)value)
NONDET(double, double, number(&by), "%a", value)

/* Returns how many of the next SIZE bytes are zero according to a line `zeros NUMBER` or the end
 * of the replay file. */
static size_t next_zeros(size_t size) {
  char line[256];
  read_options();
  if (!state.replay || state.is_by_name)
    return 0;
  long at = ftell(state.replay);
  if (!fgets(line, sizeof line, state.replay))
    return size;
  size_t zeros = 0;
  if (sscanf(line, "zeros %zu", &zeros) == 1)
    return zeros < size ? zeros : size;
  fseek(state.replay, at, SEEK_SET);
  return 0;
}

/* Havocs SIZE bytes, as specified by SV-COMP. */
API void __VERIFIER_nondet_memory(void *block, size_t size) {
  unsigned char *next = block;
  while (size) {
    size_t zeros = next_zeros(size);
    memset(next, 0, zeros);
    next += zeros;
    size -= zeros;
    if (size) {
      *next++ = __VERIFIER_nondet_uchar();
      size--;
    }
  }
}

/* Skips SIZE bytes of input that a verifier chooses but a native execution computes. */
API void __transver_asks(size_t size) {
  void *nowhere = malloc(size);
  if (nowhere)
    __VERIFIER_nondet_memory(nowhere, size);
  free(nowhere);
}

/* Logs input of the program (GIVEN in utils/models/models.h) in hexadecimal, up to a total of 4096
 * bytes. */
static void log_bytes(const void *from, size_t size) {
  enum { max = 4096 };
  static size_t all;
  all += size;
  for (size_t i = 0; i < size && all <= max; i++)
    fprintf(state.log, "%02x", ((const unsigned char *)from)[i]);
}
API void __transver_given(char how, const void *from, size_t size) {
  read_options();
  if (!state.log)
    return;
  fprintf(state.log, "given %c ", how);
  log_bytes(from, size);
  fprintf(state.log, "\n");
  fflush(state.log);
}

/* Logs the contents of a file from offset AT (files.c). */
API void __transver_given_file(const char *name, long at, const void *from, size_t size) {
  read_options();
  if (!state.log)
    return;
  fprintf(state.log, "given f ");
  log_bytes(name, strlen(name));
  fprintf(state.log, " %ld ", at);
  log_bytes(from, size);
  fprintf(state.log, "\n");
  fflush(state.log);
}

/* Logs whether the candidate precondition `what` holds in this execution. The
 * other parameters are the fields of Precondition (plugin/passes/entry/Conditions.h). */
API void __transver_need(int cost, const char *what, int expression_length, int holds) {
  read_options();
  if (state.log) {
    fprintf(state.log, "need %d %d %d %s\n", holds, cost, expression_length, what);
    fflush(state.log);
  }
}

API void __VERIFIER_assume(int holds) {
  if (!holds)
    _exit(0);
}
API void __VERIFIER_atomic_begin(void) {}
API void __VERIFIER_atomic_end(void) {}

API void reach_error(void) {
  read_options();
  if (state.is_unread)
    return; /* keep running until the sanitizer sees the fault */
  if (state.log) {
    fprintf(state.log, "reach_error");
    log_calls();
  }
  if (!runtime.continues) {
    if (__transver_write_steps)
      __transver_write_steps();
    report_violation();
    fflush(0);
    abort();
  }
  if (state.violations++ == 0 && !*runtime.report)
    atexit(report_count);
  const void *place = __transver_where ? __transver_where : __builtin_return_address(0);
  for (unsigned i = 0; i < state.place_count; i++)
    if (state.places[i] == place)
      return;
  if (state.place_count < MAX_PLACES)
    state.places[state.place_count++] = place;
  report_violation();
}
