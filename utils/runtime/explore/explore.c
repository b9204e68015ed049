/* SPDX-License-Identifier: Apache-2.0 */
/* The harness of the `explore` engine. It executes a program for every bounded sequence of results
 * of __VERIFIER_nondet_*() and reports whether an execution calls reach_error().
 *
 * At each nondeterministic call, the process forks once per value and waits for the child. The
 * process tree is thus a depth-first traversal of the execution tree, and common prefixes execute
 * once. The program is linked with --wrap=main instead of renaming main(), which would lose its
 * implicit `return 0`.
 *
 * Environment variables, with their defaults:
 *
 *   EXPLORE_DEPTH        nondeterministic values per execution (14)
 *   EXPLORE_VALUES       the values to try ("0,1,-1,2,3,2147483647,-2147483648");
 *                        a _Bool is always 0 or 1
 *   EXPLORE_RUNS         total number of processes (200000)
 *   EXPLORE_MS           CPU milliseconds between two nondeterministic calls (250)
 *   EXPLORE_CRASH=cut    a fatal signal only cuts the execution off
 *   EXPLORE_CHOICES=no   every _Bool is 0, and a failed assumption cuts the execution off
 *   EXPLORE_UNSET=error  a MemorySanitizer report is a violation
 *
 * An execution that exceeds a limit is cut off.
 *
 * Instrumentation guesses addresses with __VERIFIER_nondet_ulong(). That function therefore also
 * tries every address that an earlier execution passed to free(), realloc() or getline(); forked
 * processes have the same addresses.
 *
 * The last line of output is `VERDICT` and one of:
 *
 *   false    reach_error() was called; the values are printed before this line,
 *            first as one list and then one per line with their types
 *   true     no execution called it, and none was cut off
 *   unknown  no execution called it, but some were cut off
 *   broken   an execution died of a signal other than SIGABRT
 *
 * The line ends with `exhaustive` if all nondeterministic values were Boolean and all were tried.
 */
#define _GNU_SOURCE
#include "../common/linkage.h"
#include "../common/no-reuse.h"
#include "../common/nondet.h"
#include "../common/printf-msan.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

extern int __real_main(int argc, char **argv, char **envp);

enum { MAX_DEPTH = 200, MAX_VALUES = 64, MAX_GUESSES = 512 };

/* Shared by all processes. */
static struct {
  enum { NONE, VIOLATED, BROKEN } found;
  /* `sampled` is set if only some of the values of a type were tried. */
  unsigned runs, cut, length, sampled;
  long long answers[MAX_DEPTH];
  const char *types[MAX_DEPTH];
  unsigned guess_count;
  /* The values to try for an address: EXPLORE_VALUES and every freed address. */
  long long guesses[MAX_GUESSES];
} *shared;

static unsigned depth, max_depth, max_runs, milliseconds, value_count, crash_is_cut, skips_choices;
static long long values[MAX_VALUES];

static void end_run(int is_cut) {
  shared->cut += is_cut;
  fflush(stdout);
  _exit(0);
}

static void give_up(void) { end_run(1); }

static void found(int what) {
  shared->found = what;
  shared->length = depth;
}

static void set_clock(unsigned milliseconds) {
  struct itimerval limit = {{0, 0}, {milliseconds / 1000, milliseconds % 1000 * 1000}};
  setitimer(ITIMER_PROF, &limit, 0);
}

/* Returns 1 in the child. The parent waits for the child to end and then returns 0. */
static int fork_run(void) {
  fflush(stdout);
  /* After fork(), the thread would have a new identity and no longer own its mutexes. */
  pid_t child = (pid_t)syscall(SYS_clone, (long)SIGCHLD, 0L, 0L, 0L, 0L);
  if (child < 0) {
    perror("explore: fork");
    exit(2);
  }
  if (child == 0) {
    set_clock(milliseconds);
    return 1;
  }
  set_clock(0);
  shared->runs++;
  int status;
  waitpid(child, &status, 0);
  if (WIFSIGNALED(status)) {
    int signal = WTERMSIG(status);
    if (signal == SIGPROF)
      shared->cut++;
    else if (signal != SIGABRT && crash_is_cut)
      shared->cut++;
    else if (signal != SIGABRT && !shared->found)
      found(BROKEN);
  }
  return 0;
}

void reach_error(void);
extern void __msan_set_death_callback(void (*callback)(void)) __attribute__((weak));

static unsigned bound(const char *name, unsigned otherwise) {
  const char *text = getenv(name);
  return text ? (unsigned)strtoul(text, 0, 10) : otherwise;
}

/* Initializes the search on first use, which may be in a constructor. Returns only in the root
 * execution; the original process waits for the search and prints the verdict. */
static void begin(void) {
  if (shared)
    return;
  max_depth = bound("EXPLORE_DEPTH", 14);
  if (max_depth > MAX_DEPTH)
    max_depth = MAX_DEPTH;
  max_runs = bound("EXPLORE_RUNS", 200000);
  milliseconds = bound("EXPLORE_MS", 250);
  const char *crash = getenv("EXPLORE_CRASH");
  crash_is_cut = crash && strcmp(crash, "cut") == 0;
  skips_choices = getenv("EXPLORE_CHOICES") != 0;
  char *text = getenv("EXPLORE_VALUES"), *end;
  if (!text)
    text = "0,1,-1,2,3,2147483647,-2147483648";
  for (; *text && value_count < MAX_VALUES; text = *end ? end + 1 : end) {
    values[value_count++] = strtoll(text, &end, 0);
    if (end == text || (*end && *end != ',')) {
      fprintf(stderr, "explore: EXPLORE_VALUES is not a list of integers\n");
      _exit(2);
    }
  }
  shared = mmap(0, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED) {
    perror("explore: mmap");
    _exit(2);
  }
  for (; shared->guess_count < value_count; shared->guess_count++)
    shared->guesses[shared->guess_count] = values[shared->guess_count];
  if (getenv("EXPLORE_UNSET") && __msan_set_death_callback)
    __msan_set_death_callback(reach_error);
  if (fork_run())
    return;
  /* Avoid fflush() and exit(): the program may define the former and have handlers for the latter.
   */
  setvbuf(stdout, 0, _IONBF, 0);
  if (shared->found) {
    printf("answers:");
    for (unsigned i = 0; i < shared->length; i++)
      printf(" %lld", shared->answers[i]);
    printf("\n");
    for (unsigned i = 0; i < shared->length; i++)
      printf("%s %lld\n", shared->types[i], shared->answers[i]);
  }
  printf("VERDICT %s (%u processes, %u cut)%s\n",
         shared->found == VIOLATED ? "false"
         : shared->found == BROKEN ? "broken"
         : shared->cut             ? "unknown"
                                   : "true",
         shared->runs, shared->cut, shared->sampled || shared->cut ? "" : " exhaustive");
  _exit(0);
}

/* Returns each of VALUES in a new process. *VALUE_COUNT may grow during the search. */
static long long choose_from(const long long *values, const volatile unsigned *value_count,
                             unsigned bits, const char *type) {
  if (depth >= max_depth)
    end_run(1);
  for (unsigned i = 0; i < *value_count; i++) {
    int repeated = 0; /* Skip a value that equals an earlier one in its low BITS bits. */
    for (unsigned j = 0; j < i; j++)
      repeated |= (unsigned long long)(values[i] ^ values[j]) << (64 - bits) == 0;
    if (repeated)
      continue;
    if (shared->runs >= max_runs) {
      shared->cut++;
      break;
    }
    shared->types[depth] = type;
    shared->answers[depth++] = values[i];
    if (fork_run())
      return values[i];
    if (shared->found)
      break;
    depth--;
  }
  _exit(0);
}

static long long choose(unsigned bits, const char *type, int is_address) {
  begin();
  shared->sampled = 1;
  return is_address ? choose_from(shared->guesses, &shared->guess_count, bits, type)
                    : choose_from(values, &value_count, bits, type);
}

static void note_address(void *address) {
  begin();
  for (unsigned i = 0; i < shared->guess_count; i++)
    if (shared->guesses[i] == (long long)(unsigned long)address)
      return;
  if (shared->guess_count < MAX_GUESSES)
    shared->guesses[shared->guess_count++] = (long long)(unsigned long)address;
}
void __real_free(void *block);
void *__real_realloc(void *block, unsigned long size);
/* An invalid free() may crash instead of aborting. Either ends the execution. */
static void crashed(int signal) {
  (void)signal;
  _exit(0);
}
void __wrap_free(void *block) {
  note_address(block);
#ifdef TRANSVER_KEEPS
  return;
#endif
  signal(SIGSEGV, crashed);
  __real_free(block);
  signal(SIGSEGV, SIG_DFL);
}
long __real_getline(char **line, unsigned long *size, FILE *file);
long __real_getdelim(char **line, unsigned long *size, int end, FILE *file);
long __wrap_getline(char **line, unsigned long *size, FILE *file) {
  note_address(*line);
  return __real_getline(line, size, file);
}
long __wrap_getdelim(char **line, unsigned long *size, int end, FILE *file) {
  note_address(*line);
  return __real_getdelim(line, size, end, file);
}
void *__wrap_realloc(void *block, unsigned long size) {
  note_address(block);
#ifdef TRANSVER_KEEPS
  return transver_realloc(block, size);
#endif
  signal(SIGSEGV, crashed);
  block = __real_realloc(block, size);
  signal(SIGSEGV, SIG_DFL);
  return block;
}

void reach_error(void) {
  begin();
  found(VIOLATED);
  _exit(0);
}
API void __VERIFIER_assume(int holds) {
  if (!holds)
    end_run(skips_choices);
}
API _Bool __VERIFIER_nondet_bool(void) {
  static const long long both[] = {0, 1};
  static const unsigned two = 2;
  begin();
  return !skips_choices && choose_from(both, &two, 8, "_Bool");
}
#define IS_ADDRESS(name) (__builtin_strcmp(#name, "ulong") == 0)
#define INTEGER(name, type)                                                        \
  API type __VERIFIER_nondet_##name(void) {                                        \
    return EXTENDED(type, choose(8 * CHOSEN_SIZE(type), #type, IS_ADDRESS(name))); \
  }
#define POINTER(name, type) \
  API type __VERIFIER_nondet_##name(void) { return (type)choose(8 * sizeof(type), #type, 0); }
NONDET_INTEGERS(INTEGER)
NONDET_POINTERS(POINTER)
API float __VERIFIER_nondet_float(void) { return (float)choose(64, "float", 0); }
API double __VERIFIER_nondet_double(void) { return (double)choose(64, "double", 0); }

API void __VERIFIER_nondet_memory(void *block, unsigned long size) {
  for (unsigned long i = 0; i < size; i++)
    ((unsigned char *)block)[i] = __VERIFIER_nondet_uchar();
}

#include "../common/single-process.h"

int __wrap_main(int argc, char **argv, char **envp) {
  begin();
  exit(__real_main(argc, argv, envp));
}
