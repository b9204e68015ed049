/* The fuzzing harness. The program's main() is renamed to transver_fuzzed_main, and its
 * nondeterministic values are decoded from the fuzzer's bytes.
 *
 * Every execution starts from the initial memory. Most run in one persistent process
 * (persistent.h); one that finds a violation is repeated in a new process. Coverage counters are
 * copied to the parent, where libFuzzer reads them. exit(), abort(), a crash or a false assumption
 * ends an execution without a finding. reach_error() writes the values to the file that
 * TRANSVER_FOUND names, one `TYPE VALUE` per line.
 *
 * The first byte of a value either selects a special value (a small number, a limit, or one of the
 * program's TRANSVER_CONSTANTS) or announces raw bytes. A Boolean is true for one byte value in
 * eight, because the choices of the instrumentation should be true only once in an execution.
 *
 * Configuration macros:
 *
 *   TRANSVER_WORDS    The program also reads arguments, environment variables, standard
 *                     input or files (fuzz-input.h).
 *   TRANSVER_UNSET    Uninitialized reads are violations, so short reads count as new
 *                     coverage (short-reads.h).
 *   TRANSVER_FAULTS   An invalid access is a candidate violation. The last line of the
 *                     file is `crash`.
 *   TRANSVER_ENDS     A recurring state is a candidate violation (recurrence.h). The last
 *                     line of the file is `endless`.
 *   TRANSVER_AFL      The bytes come from standard input, and AFL++ does the forking.
 *   TRANSVER_WATCHED  With TRANSVER_AFL: replay a corpus under a sanitizer, which also sees
 *                     the accesses of library functions (corpus-replay.h). */
#define _GNU_SOURCE
#ifdef TRANSVER_AFL
#undef TRANSVER_ENDS /* AFL++ imposes its own time limit */
#endif
#include "single-process.h"
#include "no-reuse.h"
#include "printf-msan.h"
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

extern int transver_fuzzed_main(int argc, char **argv, char **envp);
extern char **environ;

/* Weak, because the program may define these functions itself. */
#define API __attribute__((weak))

/* Each nonzero value consumes a byte, and a fuzzer input has at most MAX_INPUTS bytes. Values
 * beyond that are therefore zero, which is also what a replay uses after the end of its file. */
enum { MAX_INPUTS = 65536, MILLISECONDS = 40, FOUND_STATUS = 77, RETRY_STATUS = 78 };

/* The kind of candidate violation, or null if the program itself calls reach_error(). */
static const char *candidate_kind;

static const unsigned char *bytes;
static size_t byte_count, at;

static struct given {
  const char *type;
  unsigned long long value;
} given[MAX_INPUTS];
static unsigned given_count;
static unsigned long request_count; /* number of nondeterministic calls */

#ifndef TRANSVER_CONSTANTS
#define TRANSVER_CONSTANTS
#endif
/* The special values that an input byte can select. The program's constants and 0 come first. */
static const long long special[] = {TRANSVER_CONSTANTS 0, 1, -1, 2, 3, 4, 5, 7, 8, 10, 16, 100,
                                    127, 128, -128, 255, 256, 32767, 32768,
                                    -32768, 65535, 65536, 2147483647,
                                    2147483646, -2147483648, 4294967295,
                                    9223372036854775807,
                                    -9223372036854775807 - 1};
enum {
  SPECIAL_COUNT = sizeof special / sizeof *special,
  CONSTANT_COUNT = sizeof (long long[]){TRANSVER_CONSTANTS 0} / sizeof *special
};

#if defined TRANSVER_WORDS && !defined TRANSVER_AFL
#include "short-reads.h"
#include "compare-log.h"
#endif
#ifndef TRANSVER_AFL
/* Shared by the fuzzer and the executions. */
static struct {
#ifdef TRANSVER_WORDS
  struct compare_log compare_log;
  struct short_reads short_reads;
#endif
  /* These are set when an execution requests environment variables or nondeterministic values. */
  int wants_variables, wants_choices;
  int is_running;                     /* the current input has no result yet */
  /* Whether the violation found is non-termination, and whether its input has been minimized. */
  int is_endless, is_minimized;
  /* The start time and the number of checks for a recurring state, which are limited to about
   * one per second. */
  time_t begun, recurrence_checks;
  pid_t worker;                       /* the persistent process, or 0 */
  size_t size;
  unsigned char data[65536], counters[];
} *shared;
#endif

static int writes_files; /* the program may modify files */

#ifdef TRANSVER_WORDS
#include "fuzz-input.h"
static void wants_variables(void) {
#ifndef TRANSVER_AFL
  if (shared)
    shared->wants_variables = 1;
#endif
}
#ifdef TRANSVER_WATCHED
#include <dirent.h>
static struct {
  int wants_choices, wants_variables;
} *shared; /* a dummy, because this mode does not mutate inputs */
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t max) {
  return (void)data, (void)max, size;
}
#endif
#if !defined TRANSVER_AFL || defined TRANSVER_WATCHED
#include "mutate.h"
#endif
#endif

static unsigned next_byte(void) {
#ifndef TRANSVER_AFL
  if (shared) /* `shared` is still null in constructors */
    shared->wants_choices = 1;
#endif
  return at < byte_count ? bytes[at++] : 0;
}

static unsigned long long note(const char *type, unsigned long long value) {
  request_count++;
  if (given_count < MAX_INPUTS)
    given[given_count++] = (struct given){type, value};
  return value;
}

static unsigned long long integer(unsigned size) {
  unsigned kind = next_byte();
  if (kind < 192)
    return (unsigned long long)special[kind % SPECIAL_COUNT];
  if (kind < 224)
    return (unsigned long long)(long long)(signed char)next_byte();
  unsigned long long value = 0;
  for (unsigned i = 0; i < size; i++)
    value |= (unsigned long long)next_byte() << 8 * i;
  return value;
}

/*===-- Ending an execution ------------------------------------------------===*/

#ifndef TRANSVER_AFL
extern unsigned char __start___sancov_cntrs[]
    __attribute__((weak, visibility("hidden")));
extern unsigned char __stop___sancov_cntrs[]
    __attribute__((weak, visibility("hidden")));
static size_t counter_count(void) {
  return (size_t)(__stop___sancov_cntrs - __start___sancov_cntrs);
}
#endif

#ifndef TRANSVER_AFL
#include "persistent.h"
static sigjmp_buf after_run;
static int is_persistent;
#endif

static long run_milliseconds = MILLISECONDS;
static void set_timer(int which, long milliseconds) {
  const struct itimerval limit = {{0, 0}, {milliseconds / 1000, milliseconds % 1000 * 1000}};
  setitimer(which, &limit, 0);
}

/* Slow executions are checked for a recurring state: only some of them, to leave time for fuzzing,
 * but always when a finding is repeated. */
#ifdef TRANSVER_ENDS
#include "recurrence.h"
enum { RECURRENCE_MILLISECONDS = 200 };
static int checks_recurrence;
static void start_recurrence_check(void) {
  memset(&watched, 0, offsetof(__typeof__(watched), memory));
  set_timer(ITIMER_PROF, RECURRENCE_MILLISECONDS);
  set_timer(ITIMER_REAL, 10 * RECURRENCE_MILLISECONDS);
  checks_recurrence = are_released = 1;
}
static int should_check_recurrence(void) {
  return !checks_recurrence && !writes_files &&
         (!is_persistent || shared->recurrence_checks++ < 3 + time(0) - shared->begun);
}
/* Returns whether the state has recurred at PLACE, where the program chooses whether to save its
 * state. */
static int is_endless(const void *place, char *frame) {
  if (!checks_recurrence || at < byte_count || !recurs(place, frame, request_count))
    return 0;
  shared->is_endless = 1;
  return 1;
}
#endif

static void end_run(int status) {
#ifndef TRANSVER_AFL
  if (shared)
    memcpy(shared->counters, __start___sancov_cntrs, counter_count());
  if (is_persistent)
    siglongjmp(after_run, status + 1);
#endif
  _exit(status);
}
static sigjmp_buf before_crash;
static char *stack_begin;
static void end_by_signal(int signal, siginfo_t *info, void *none) {
  (void)none, (void)info;
#ifdef TRANSVER_ENDS
  if (signal == SIGPROF && should_check_recurrence()) {
    start_recurrence_check();
    return;
  }
#endif
#ifdef TRANSVER_WATCHED
  if (signal == SIGPROF || signal == SIGALRM)
    end_run(RETRY_STATUS);
#endif
#ifdef TRANSVER_FAULTS
  /* Ignore stack overflows and signals sent by kill(). */
  const char *at = info->si_addr;
  if ((signal == SIGSEGV || signal == SIGBUS) && info->si_code > 0 &&
      (at > stack_begin || stack_begin - at > 64 << 20))
    siglongjmp(before_crash, 1);
#endif
  end_run(0);
}
static void end_by_exit(void) { end_run(0); }
static void give_up(void) { end_run(0); }

static void write_found(void) {
  const char *name = getenv("TRANSVER_FOUND");
  FILE *file = name ? fopen(name, "w") : 0;
  if (!file)
    return;
  while (given_count && !given[given_count - 1].value)
    given_count--; /* drop trailing zeros, which a replay supplies anyway */
  for (unsigned i = 0; i < given_count; i++) {
    if (strcmp(given[i].type, "double") == 0) {
      double value;
      memcpy(&value, &given[i].value, sizeof value);
      fprintf(file, "double %a\n", value);
    } else {
      int is_unsigned = strncmp(given[i].type, "unsigned", 8) == 0;
      fprintf(file, is_unsigned ? "%s %llu\n" : "%s %lld\n", given[i].type,
              given[i].value);
    }
  }
  if (candidate_kind)
    fprintf(file, "%s\n", candidate_kind);
  fclose(file);
}

void reach_error(void) {
#ifndef TRANSVER_AFL
  if (is_persistent)
    end_run(FOUND_STATUS);
#endif
  write_found();
#ifdef TRANSVER_WORDS
  write_given();
#endif
#if defined TRANSVER_AFL && !defined TRANSVER_WATCHED
  signal(SIGTRAP, SIG_DFL);
  raise(SIGTRAP);
#endif
  end_run(FOUND_STATUS);
}
API void __VERIFIER_assume(int holds) {
  if (!holds)
    end_run(0);
}

static void run_once(const unsigned char *data, size_t size) {
  int count = 1;
#ifdef TRANSVER_WORDS
  (void)data, (void)size;
  char **words = take(&count);
  bytes = (const unsigned char *)now.choices.text;
  byte_count = now.choices.size;
#else
  static char name[] = "program";
  static char *words[] = {name, 0};
  bytes = data;
  byte_count = size;
#endif
  /* The handler needs its own stack in case of a stack overflow. */
  static char stack[1 << 14];
  sigaltstack(&(stack_t){.ss_sp = stack, .ss_size = sizeof stack}, 0);
  struct sigaction by = {.sa_sigaction = end_by_signal, .sa_flags = SA_ONSTACK | SA_SIGINFO};
  /* Only the common fatal signals, because this runs for every execution. */
  static const int ends[] = {SIGHUP,  SIGINT,  SIGQUIT, SIGILL,  SIGABRT, SIGBUS,  SIGFPE,  SIGUSR1,
                             SIGSEGV, SIGUSR2, SIGPIPE, SIGALRM, SIGTERM, SIGVTALRM, SIGPROF};
  for (unsigned i = 0; i < sizeof ends / sizeof *ends; i++)
    sigaction(ends[i], &by, 0);
  set_timer(ITIMER_PROF, run_milliseconds);
  set_timer(ITIMER_REAL, 10 * run_milliseconds);
  atexit(end_by_exit);
  stack_begin = __builtin_frame_address(0);
#ifdef TRANSVER_ENDS
  if (shared->is_endless)
    start_recurrence_check();
#endif
  if (sigsetjmp(before_crash, 1)) {
    candidate_kind = "crash";
    reach_error();
  }
  exit(transver_fuzzed_main(count, words, environ));
}

/*===-- Inputs -------------------------------------------------------------===*/

#define INTEGER(name, type)                                                    \
  API type __VERIFIER_nondet_##name(void) {                                        \
    return (type)note(#type, (unsigned long long)(type)integer(sizeof(type))); \
  }
API _Bool __VERIFIER_nondet_bool(void) {
#ifdef TRANSVER_ENDS
  if (is_endless(__builtin_return_address(0), __builtin_frame_address(0))) {
    candidate_kind = "endless";
    reach_error();
  }
  if (checks_recurrence && at == byte_count)
    return 0;
#endif
  return note("_Bool", (next_byte() & 7) == 1) != 0;
}
#ifdef TRANSVER_ENDS
#define AT_JUMP(place, frame) (is_endless(place, frame) ? candidate_kind = "endless", reach_error() : (void)0)
#else
#define AT_JUMP(place, frame) ((void)0)
#endif
#include "jumps.h"
INTEGER(char, char)
INTEGER(schar, signed char)
INTEGER(uchar, unsigned char)
INTEGER(u8, unsigned char)
INTEGER(short, short)
INTEGER(ushort, unsigned short)
INTEGER(u16, unsigned short)
INTEGER(int, int)
INTEGER(uint, unsigned)
INTEGER(u32, unsigned)
INTEGER(unsigned, unsigned)
INTEGER(long, long)
INTEGER(ulong, unsigned long)
INTEGER(longlong, long long)
INTEGER(ulonglong, unsigned long long)
INTEGER(u64, unsigned long long)
INTEGER(size_t, unsigned long)
INTEGER(loff_t, long long)
INTEGER(sector_t, unsigned long)
#ifdef __SIZEOF_INT128__
/* Only 64 bits are chosen, because a replay reads no more. */
API __int128 __VERIFIER_nondet_int128(void) {
  return (long long)note("__int128", integer(8));
}
API unsigned __int128 __VERIFIER_nondet_uint128(void) {
  return note("unsigned __int128", integer(8));
}
#endif
API void __VERIFIER_nondet_memory(void *block, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((unsigned char *)block)[i] = __VERIFIER_nondet_uchar();
}
static double number(void) {
  union {
    double number;
    unsigned long long bits;
  } value;
  unsigned kind = next_byte();
  if (kind < 200)
    value.number = (double)(long long)special[kind % SPECIAL_COUNT];
  else if (kind < 220)
    value.number = (double)(signed char)next_byte() / 4;
  else
    value.bits = integer(8);
  return value.number;
}
static double note_number(double number) {
  unsigned long long bits;
  memcpy(&bits, &number, sizeof bits);
  note("double", bits);
  return number;
}
API double __VERIFIER_nondet_double(void) { return note_number(number()); }
API float __VERIFIER_nondet_float(void) {
  return (float)note_number((float)number());
}
#define POINTER(name, type)                                                    \
  API type __VERIFIER_nondet_##name(void) {                                        \
    return (type)(unsigned long)note("unsigned long", integer(1));             \
  }
POINTER(pointer, void *)
POINTER(charp, char *)
POINTER(pchar, char *)
void __VERIFIER_atomic_begin(void) {}
void __VERIFIER_atomic_end(void) {}

/*===-- Fuzzer entry points ------------------------------------------------===*/

#ifdef TRANSVER_WATCHED
#include "corpus-replay.h"
#elif defined TRANSVER_AFL
int main(void) {
  static unsigned char input[65536];
  size_t all = 0;
  ssize_t size;
#ifdef __AFL_INIT
  __AFL_INIT();
#endif
  while (all < sizeof input &&
         (size = read(0, input + all, sizeof input - all)) > 0)
    all += (size_t)size;
#ifdef TRANSVER_WORDS
  unpack(&now, input, all);
#endif
  run_once(input, all);
}
#else
/* Forking a large process is slow, so executions are forked from a server that was started while
 * the fuzzer was still small. */
static int to_server, from_server;
static cpu_set_t all_processors;

static int run_one(const char *directory) {
  int status, null = open("/dev/null", O_RDWR | O_CLOEXEC);
#ifdef TRANSVER_WORDS
  /* Decode the input before forking, to avoid page faults in each child. */
  unpack(&now, shared->data, shared->size);
#endif
  pid_t child = fork();
  if (child < 0)
    return 0;
  if (child == 0) {
    setpgid(0, 0);
    if (*directory && chdir(directory))
      _exit(2);
    dup2(null, 0);
    dup2(null, 1);
    dup2(null, 2);
    run_once(shared->data, shared->size);
  }
  close(null);
  while (waitpid(child, &status, 0) < 0)
    ;
  kill(-child, SIGKILL); /* kill any processes that the child started */
  return WIFEXITED(status) && WEXITSTATUS(status) == FOUND_STATUS;
}

/* Runs executions in this process until one finds a violation or cannot be undone. */
static void work(int from, int to, const char *directory) {
  const int null = open("/dev/null", O_RDWR | O_CLOEXEC);
  const int last = null > from && null > to ? null : from > to ? from : to;
  char request = 0, *whole = *directory ? realpath(directory, 0) : 0;
  if (!save_snapshot())
    _exit(RETRY_STATUS);
  is_persistent = 1;
  while (read(from, &request, 1) == 1) {
    shared->is_running = 1;
#ifdef TRANSVER_WORDS
    unpack(&now, shared->data, shared->size);
    memset(&requested, 0, sizeof requested);
#endif
    at = 0;
    given_count = 0;
    candidate_kind = 0;
#ifdef TRANSVER_ENDS
    checks_recurrence = are_released = 0;
#endif
    memset(__start___sancov_cntrs, 0, counter_count());
    const int end = sigsetjmp(after_run, 1);
    if (end == 0) {
      for (int file = 0; file < 3; file++)
        dup2(null, file);
      if (whole && chdir(whole))
        _exit(2);
      run_once(shared->data, shared->size);
    }
    set_timer(ITIMER_PROF, 0);
    set_timer(ITIMER_REAL, 0);
    restore_snapshot();
    close_range((unsigned)last + 1, ~0u, 0);
    if (end == FOUND_STATUS + 1)
      _exit(RETRY_STATUS);
#ifdef TRANSVER_WORDS
    if (has_files)
      empty(whole);
    has_files = 0;
#endif
    shared->is_running = 0;
    if (write(to, "", 1) != 1)
      break;
  }
  _exit(0);
}

static void serve(int from, int to) {
  char directory[] = "run-XXXXXX", request;
  unsigned failures = 0; /* how often persistent mode has failed */
#ifdef TRANSVER_WORDS
  if (!mkdtemp(directory)) /* each execution starts in an empty directory */
    _exit(2);
  compare_log = &shared->compare_log;
#ifdef TRANSVER_UNSET
  short_reads = &shared->short_reads;
#endif
#else
  *directory = 0;
#endif
  for (;;) {
    int status = 0;
    if (failures < 5) {
      const pid_t worker = fork();
      if (worker == 0)
        work(from, to, directory);
      shared->worker = worker > 0 ? worker : 0;
      while (worker > 0 && waitpid(worker, &status, 0) < 0)
        ;
      shared->worker = 0;
      if (worker > 0 && !shared->is_running && WIFEXITED(status) && WEXITSTATUS(status) == 0)
        _exit(0);
      failures += worker < 0 ? 5 : !shared->is_running;
    }
    if (!shared->is_running && read(from, &request, 1) != 1)
      _exit(0);
#ifdef TRANSVER_WORDS
    empty(directory);
#endif
    const char found = (char)run_one(directory);
    shared->is_endless &= found || shared->is_minimized;
    failures += shared->is_running && !found;
    shared->is_running = 0;
    if (write(to, &found, 1) != 1)
      _exit(0);
  }
}

int LLVMFuzzerInitialize(int *count, char ***words) {
  (void)count, (void)words;
  int requests[2], answers[2];
  sched_getaffinity(0, sizeof all_processors, &all_processors);
  shared = mmap(0, sizeof *shared + counter_count(), PROT_READ | PROT_WRITE,
                MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared != MAP_FAILED)
    shared->begun = time(0);
  pid_t server = shared == MAP_FAILED || pipe2(requests, O_CLOEXEC) ||
                         pipe2(answers, O_CLOEXEC)
                     ? -1
                     : fork();
  if (server < 0) {
    perror("transver: cannot start the fork server");
    _exit(2);
  }
  if (server == 0) {
    close(requests[1]);
    close(answers[0]);
    serve(requests[0], answers[1]);
  }
  close(requests[0]);
  close(answers[1]);
  to_server = requests[1];
  from_server = answers[0];
  return 0;
}

/* Pins the fuzzer and the worker to one CPU. They strictly alternate, and waking a process on
 * another CPU is slower. The CPU is chosen again periodically. */
static void share_processor(void) {
  static unsigned runs;
  static pid_t last;
  const pid_t worker = shared->worker;
  if (runs++ % 4096 && worker == last)
    return;
  last = worker;
  sched_setaffinity(0, sizeof all_processors, &all_processors);
  sched_yield();
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(sched_getcpu(), &one);
  sched_setaffinity(0, sizeof one, &one);
  if (worker)
    sched_setaffinity(worker, sizeof one, &one);
}

/* Returns whether this input causes a violation. */
static int fails(const unsigned char *data, size_t size) {
  char found;
  share_processor();
  shared->size = size < sizeof shared->data ? size : sizeof shared->data;
  memcpy(shared->data, data, shared->size);
  memset(shared->counters, 0, counter_count());
#ifdef TRANSVER_WORDS
  shared->compare_log.in_run = shared->short_reads.count = 0;
#endif
  if (write(to_server, "", 1) != 1 || read(from_server, &found, 1) != 1) {
    fprintf(stderr, "transver: the fork server has exited\n");
    _exit(2);
  }
  return found;
}

int LLVMFuzzerTestOneInput(const unsigned char *data, size_t size) {
  if (fails(data, size)) {
#ifdef TRANSVER_WORDS
    shared->is_minimized = 1;
    minimize(data, size, fails);
#endif
    fprintf(stderr, "transver: found\n");
    _exit(FOUND_STATUS);
  }
  memcpy(__start___sancov_cntrs, shared->counters, counter_count());
#if defined TRANSVER_WORDS && defined TRANSVER_UNSET
  add_short_read_coverage(&shared->short_reads, shared->counters, counter_count());
#endif
  return 0;
}
#endif
