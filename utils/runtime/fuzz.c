/* The harness by which a fuzzer drives an instrumented program: its main is
 * transver_fuzzed_main, and its inputs are made of the fuzzer's bytes.
 *
 * Each run starts from the initial memory: most of them are made in one process, after
 * each other (again.h), those that find something once more in one of their own. The
 * run's coverage counters are handed to the parent, where libFuzzer looks for
 * them. exit, abort, a crash and an assumption that does not hold end a run and
 * mean nothing; only reach_error() does. It writes the run's inputs to the file
 * that TRANSVER_FOUND names, one a line: `TYPE VALUE`.
 *
 * A value is one byte that chooses a special one (small, a limit, a constant of
 * the program: TRANSVER_CONSTANTS), or that announces its bytes. A truth value
 * is "yes" for one byte in eight: choices of the instrumentation are to be
 * answered "yes" once, at some time.
 *
 * A program that reads more than that (TRANSVER_WORDS is defined) is also given
 * arguments, variables, standard input and files: given.h. If memory without a value is the
 * error (TRANSVER_UNSET), runs count more in which it gets less than it asks for: short.h.
 *
 * A run may also be a suspect, which the last line of that file tells: `crash`, if
 * TRANSVER_FAULTS is defined and it reads or writes where there is no memory; `endless`, if
 * TRANSVER_ENDS is, and it goes on for ever (recurs.h).
 *
 * With TRANSVER_AFL the bytes are the standard input, and AFL++ forks by itself. With
 * TRANSVER_WATCHED, too, the files of some folders are: runs that were worth keeping are made once more
 * while AddressSanitizer looks, which sees what library functions do to the program's variables.
 */
#define _GNU_SOURCE
#ifdef TRANSVER_AFL
#undef TRANSVER_ENDS /* its runs take no longer than it wants */
#endif
#include "alone.h"
#include "kept.h"
#include "printed.h"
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

/* The program may have functions of these names of its own. */
#define API __attribute__((weak))

/* Each input that is not zero takes a byte, and no fuzzer gives more bytes: those
 * that are not kept are zeros, as all are after the end of a replay. */
enum { MOST_INPUTS = 65536, MILLISECONDS = 40, FOUND_STATUS = 77, AGAIN_STATUS = 78 };

/* What the run is suspected of; null: it calls reach_error(). */
static const char *suspicion;

static const unsigned char *bytes;
static size_t byte_count, at;

static struct given {
  const char *type;
  unsigned long long value;
} given[MOST_INPUTS];
static unsigned given_count;
static unsigned long asked; /* how often */

#ifndef TRANSVER_CONSTANTS
#define TRANSVER_CONSTANTS
#endif
/* Those of the program come first, and 0. */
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
#include "short.h"
#include "wanted.h"
#endif
#ifndef TRANSVER_AFL
/* Of the fuzzer and the runs. */
static struct {
#ifdef TRANSVER_WORDS
  struct wanted wanted;
  struct shortfalls shortfalls;
#endif
  int wants_variables, wants_choices; /* some run has asked for more */
  int is_running;                     /* and nobody has said what came of it */
  int is_endless, is_minimized;       /* what was found */
  time_t begun, watched_count;        /* of the runs that are watched */
  pid_t worker;                       /* who makes the runs; 0: nobody for long */
  size_t size;
  unsigned char data[65536], counters[];
} *shared;
#endif

static int writes_files; /* so what is there does not stay */

#ifdef TRANSVER_WORDS
#include "given.h"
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
} *shared; /* nothing is mutated here */
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t most) {
  return (void)data, (void)most, size;
}
#endif
#if !defined TRANSVER_AFL || defined TRANSVER_WATCHED
#include "mutate.h"
#endif
#endif

static unsigned next_byte(void) {
#ifndef TRANSVER_AFL
  if (shared) /* else nothing is given yet: it runs before main */
    shared->wants_choices = 1;
#endif
  return at < byte_count ? bytes[at++] : 0;
}

static unsigned long long note(const char *type, unsigned long long value) {
  asked++;
  if (given_count < MOST_INPUTS)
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

/*===-- The end of a run ---------------------------------------------------===*/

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
#include "again.h"
static sigjmp_buf behind_run;
static int is_one_of_many;
#endif

static long run_milliseconds = MILLISECONDS;
static void set_timer(int which, long milliseconds) {
  const struct itimerval limit = {{0, 0}, {milliseconds / 1000, milliseconds % 1000 * 1000}};
  setitimer(which, &limit, 0);
}

/* A run that takes long is watched: some of them, so that others have time. What was found
 * is looked for at once. */
#ifdef TRANSVER_ENDS
#include "recurs.h"
enum { WATCHED_MILLISECONDS = 200 };
static int is_watched;
static void watch(void) {
  memset(&watched, 0, offsetof(__typeof__(watched), memory));
  set_timer(ITIMER_PROF, WATCHED_MILLISECONDS);
  set_timer(ITIMER_REAL, 10 * WATCHED_MILLISECONDS);
  is_watched = are_released = 1;
}
static int is_to_be_watched(void) {
  return !is_watched && !writes_files &&
         (!is_one_of_many || shared->watched_count++ < 3 + time(0) - shared->begun);
}
/* Whether the run goes on for ever, that asks at PLACE whether to save its state. */
static int is_endless(const void *place, char *frame) {
  if (!is_watched || at < byte_count || !recurs(place, frame, asked))
    return 0;
  shared->is_endless = 1;
  return 1;
}
#endif

static void end_run(int status) {
#ifndef TRANSVER_AFL
  if (shared)
    memcpy(shared->counters, __start___sancov_cntrs, counter_count());
  if (is_one_of_many)
    siglongjmp(behind_run, status + 1);
#endif
  _exit(status);
}
static sigjmp_buf before_crash;
static char *stack_begin;
static void end_by_signal(int signal, siginfo_t *about, void *none) {
  (void)none, (void)about;
#ifdef TRANSVER_ENDS
  if (signal == SIGPROF && is_to_be_watched()) {
    watch();
    return;
  }
#endif
#ifdef TRANSVER_WATCHED
  if (signal == SIGPROF || signal == SIGALRM)
    end_run(AGAIN_STATUS);
#endif
#ifdef TRANSVER_FAULTS
  /* Not where the stack has no room left, nor what somebody has sent. */
  const char *at = about->si_addr;
  if ((signal == SIGSEGV || signal == SIGBUS) && about->si_code > 0 &&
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
    given_count--; /* so is what is not told */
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
  if (suspicion)
    fprintf(file, "%s\n", suspicion);
  fclose(file);
}

void reach_error(void) {
#ifndef TRANSVER_AFL
  if (is_one_of_many)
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
  /* (Who has no stack left needs another one to say so.) */
  static char stack[1 << 14];
  sigaltstack(&(stack_t){.ss_sp = stack, .ss_size = sizeof stack}, 0);
  struct sigaction by = {.sa_sigaction = end_by_signal, .sa_flags = SA_ONSTACK | SA_SIGINFO};
  /* (Those that end a program, but for what nobody sends: this is done for each run.) */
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
    watch();
#endif
  if (sigsetjmp(before_crash, 1)) {
    suspicion = "crash";
    reach_error();
  }
  exit(transver_fuzzed_main(count, words, environ));
}

/*===-- The inputs ---------------------------------------------------------===*/

#define INTEGER(name, type)                                                    \
  API type __VERIFIER_nondet_##name(void) {                                        \
    return (type)note(#type, (unsigned long long)(type)integer(sizeof(type))); \
  }
API _Bool __VERIFIER_nondet_bool(void) {
#ifdef TRANSVER_ENDS
  if (is_endless(__builtin_return_address(0), __builtin_frame_address(0))) {
    suspicion = "endless";
    reach_error();
  }
  if (is_watched && at == byte_count)
    return 0;
#endif
  return note("_Bool", (next_byte() & 7) == 1) != 0;
}
#ifdef TRANSVER_ENDS
#define AT_JUMP(place, frame) (is_endless(place, frame) ? suspicion = "endless", reach_error() : (void)0)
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
/* 64 bits of them, as a replay has. */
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

/*===-- The two fuzzers ----------------------------------------------------===*/

#ifdef TRANSVER_WATCHED
#include "watched.h"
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
/* The fuzzer is large, and a process is forked off the faster the smaller it is:
 * a server that was forked when all was small forks off the runs. */
static int to_server, from_server;
static cpu_set_t all_processors;

static int run_one(const char *folder) {
  int status, null = open("/dev/null", O_RDWR | O_CLOEXEC);
#ifdef TRANSVER_WORDS
  unpack(&now, shared->data, shared->size); /* here, for all runs to share */
#endif
  pid_t child = fork();
  if (child < 0)
    return 0;
  if (child == 0) {
    setpgid(0, 0);
    if (*folder && chdir(folder))
      _exit(2);
    dup2(null, 0);
    dup2(null, 1);
    dup2(null, 2);
    run_once(shared->data, shared->size);
  }
  close(null);
  while (waitpid(child, &status, 0) < 0)
    ;
  kill(-child, SIGKILL); /* what it has started */
  return WIFEXITED(status) && WEXITSTATUS(status) == FOUND_STATUS;
}

/* Makes runs, one after the other, until one finds something or does what cannot be
 * undone. */
static void work(int from, int to, const char *folder) {
  const int null = open("/dev/null", O_RDWR | O_CLOEXEC);
  const int last = null > from && null > to ? null : from > to ? from : to;
  char asked = 0, *whole = *folder ? realpath(folder, 0) : 0;
  if (!remember())
    _exit(AGAIN_STATUS);
  is_one_of_many = 1;
  while (read(from, &asked, 1) == 1) {
    shared->is_running = 1;
#ifdef TRANSVER_WORDS
    unpack(&now, shared->data, shared->size);
    memset(&asked_for, 0, sizeof asked_for);
#endif
    at = 0;
    given_count = 0;
    suspicion = 0;
#ifdef TRANSVER_ENDS
    is_watched = are_released = 0;
#endif
    memset(__start___sancov_cntrs, 0, counter_count());
    const int end = sigsetjmp(behind_run, 1);
    if (end == 0) {
      for (int file = 0; file < 3; file++)
        dup2(null, file);
      if (whole && chdir(whole))
        _exit(2);
      run_once(shared->data, shared->size);
    }
    set_timer(ITIMER_PROF, 0);
    set_timer(ITIMER_REAL, 0);
    put_back();
    close_range((unsigned)last + 1, ~0u, 0);
    if (end == FOUND_STATUS + 1)
      _exit(AGAIN_STATUS);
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
  char folder[] = "run-XXXXXX", asked;
  unsigned doubts = 0; /* runs that one process could not make for many */
#ifdef TRANSVER_WORDS
  if (!mkdtemp(folder)) /* each run begins in an empty one */
    _exit(2);
  wanted = &shared->wanted;
#ifdef TRANSVER_UNSET
  shortfalls = &shared->shortfalls;
#endif
#else
  *folder = 0;
#endif
  for (;;) {
    int status = 0;
    if (doubts < 5) {
      const pid_t worker = fork();
      if (worker == 0)
        work(from, to, folder);
      shared->worker = worker > 0 ? worker : 0;
      while (worker > 0 && waitpid(worker, &status, 0) < 0)
        ;
      shared->worker = 0;
      if (worker > 0 && !shared->is_running && WIFEXITED(status) && WEXITSTATUS(status) == 0)
        _exit(0);
      doubts += worker < 0 ? 5 : !shared->is_running;
    }
    if (!shared->is_running && read(from, &asked, 1) != 1)
      _exit(0);
#ifdef TRANSVER_WORDS
    empty(folder);
#endif
    const char found = (char)run_one(folder);
    shared->is_endless &= found || shared->is_minimized;
    doubts += shared->is_running && !found;
    shared->is_running = 0;
    if (write(to, &found, 1) != 1)
      _exit(0);
  }
}

int LLVMFuzzerInitialize(int *count, char ***words) {
  (void)count, (void)words;
  int asks[2], answers[2];
  sched_getaffinity(0, sizeof all_processors, &all_processors);
  shared = mmap(0, sizeof *shared + counter_count(), PROT_READ | PROT_WRITE,
                MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared != MAP_FAILED)
    shared->begun = time(0);
  pid_t server = shared == MAP_FAILED || pipe2(asks, O_CLOEXEC) ||
                         pipe2(answers, O_CLOEXEC)
                     ? -1
                     : fork();
  if (server < 0) {
    perror("transver: no process for the runs");
    _exit(2);
  }
  if (server == 0) {
    close(asks[1]);
    close(answers[0]);
    serve(asks[0], answers[1]);
  }
  close(asks[0]);
  close(answers[1]);
  to_server = asks[1];
  from_server = answers[0];
  return 0;
}

/* The fuzzer and the runs take turns: on one processor each finds the other at once,
 * on two they wait for each other to wake up. Which one it is may change. */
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

/* Whether a run with these bytes is a violation. */
static int fails(const unsigned char *data, size_t size) {
  char found;
  share_processor();
  shared->size = size < sizeof shared->data ? size : sizeof shared->data;
  memcpy(shared->data, data, shared->size);
  memset(shared->counters, 0, counter_count());
#ifdef TRANSVER_WORDS
  shared->wanted.in_run = shared->shortfalls.count = 0;
#endif
  if (write(to_server, "", 1) != 1 || read(from_server, &found, 1) != 1) {
    fprintf(stderr, "transver: the process for the runs has ended\n");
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
  count_anew(&shared->shortfalls, shared->counters, counter_count());
#endif
  return 0;
}
#endif
