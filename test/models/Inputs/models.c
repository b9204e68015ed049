/* Checks that each model allows every behavior of the real function.
 *
 * cases.h is included twice: its functions call the C library, then the models in utils/models, which are loaded as a shared
 * library. Both get the same random arguments. The test then searches for __VERIFIER_nondet_*() values with which the model matches
 * the library: the same results, the same bytes written, and the same errno. Candidates are the numbers of that outcome, and bytes
 * come from the real blocks.
 *
 * A case runs in each environment of environments.h, in a child process. It creates its files in the working directory. The name
 * of each model that a case has entered, and of each variable that it has used, is appended to the file `tested`.
 *
 *   models MODELS.so [-n ROUNDS] [-s SEED] [-v] [CASE]...
 */
#define _GNU_SOURCE
#define __NO_CTYPE 1
#include <arpa/inet.h>
#include <ctype.h>
#include <dirent.h>
#include <dlfcn.h>
#include <err.h>
#include <errno.h>
#include <error.h>
#include <fcntl.h>
#include <fenv.h>
#include <fnmatch.h>
#include <getopt.h>
#include <glob.h>
#include <grp.h>
#include <iconv.h>
#include <inttypes.h>
#include <langinfo.h>
#include <libintl.h>
#include <limits.h>
#include <link.h>
#include <locale.h>
#include <malloc.h>
#include <math.h>
#include <net/if.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <pwd.h>
#include <regex.h>
#include <sched.h>
#include <semaphore.h>
#include <setjmp.h>
#include <stdarg.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <stdio.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/times.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <syslog.h>
#include <termios.h>
#include <threads.h>
#include <time.h>
#include <unistd.h>
#include <utime.h>
#include <utmp.h>
#include <wchar.h>
#include <wctype.h>

/* Functions that only compiler-generated code calls. */
char *__strcpy_chk(char *, const char *, size_t), *__strcat_chk(char *, const char *, size_t), *__strncat_chk(char *, const char *, size_t, size_t);
char *__strncpy_chk(char *, const char *, size_t, size_t), *__stpcpy_chk(char *, const char *, size_t), *__fgets_chk(char *, size_t, int, FILE *);
void *__memcpy_chk(void *, const void *, size_t, size_t), *__memmove_chk(void *, const void *, size_t, size_t), *__memset_chk(void *, int, size_t, size_t);
void __explicit_bzero_chk(void *, size_t, size_t);
int __sprintf_chk(char *, int, size_t, const char *, ...), __snprintf_chk(char *, size_t, int, size_t, const char *, ...), __asprintf_chk(char **, int, const char *, ...);
int __vsnprintf_chk(char *, size_t, int, size_t, const char *, va_list), __fprintf_chk(FILE *, int, const char *, ...), __dprintf_chk(int, int, const char *, ...);
size_t __fread_chk(void *, size_t, size_t, size_t, FILE *);
int __isoc99_scanf(const char *, ...), __isoc99_vscanf(const char *, va_list), __isoc99_vfscanf(FILE *, const char *, va_list), __isoc99_fscanf(FILE *, const char *, ...);
int __isoc99_vsscanf(const char *, const char *, va_list), __printf_chk(int, const char *, ...), __vprintf_chk(int, const char *, va_list);
int __vfprintf_chk(FILE *, int, const char *, va_list);
int __isoc99_sscanf(const char *, const char *, ...), __open_2(const char *, int), __openat_2(int, const char *, int), __poll_chk(struct pollfd *, nfds_t, int, size_t);
ssize_t __read_chk(int, void *, size_t, size_t), __recv_chk(int, void *, size_t, size_t, int);
char *__realpath_chk(const char *, char *, size_t), *__xpg_basename(char *), *dirname(char *);
int __xpg_strerror_r(int, char *, size_t);
int __open64_2(const char *, int), __openat64_2(int, const char *, int);
int __vsprintf_chk(char *, int, size_t, const char *, va_list), __vasprintf_chk(char **, int, const char *, va_list), __vdprintf_chk(int, int, const char *, va_list);
void __syslog_chk(int, int, const char *, ...), __vsyslog_chk(int, int, const char *, va_list);
char *gets(char *);
long __fdelt_chk(long);
sighandler_t bsd_signal(int, sighandler_t);

enum { most_outputs = 64, most_blocks = 12, block_size = 16384, most_answers = 256, most_candidates = 128, most_tries = 300000 };

/* The observed outcome of a case. */
struct outcome {
  long numbers[most_outputs];
  unsigned count, block_count, fact_count;
  _Alignas(16) char blocks[most_blocks][block_size]; /* memory that the function may write */
};
static struct outcome real, model, *now;
#define IS_REAL (now == &real)
static sigjmp_buf stopped; /* ends an attempt */

/* Random arguments. */
static uint64_t seed;
static unsigned long draw(void) {
  uint64_t z = seed += 0x9e3779b97f4a7c15u;
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9u;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebu;
  return z ^ (z >> 31);
}
static long within(long low, long high) { return low + (long)(draw() % (unsigned long)(high - low + 1)); }
static long number(void) {
  const unsigned long kind = draw() % 6, value = draw();
  return (long)(kind < 2 ? value % 20 : kind == 2 ? -(value % 20) : kind == 3 ? (1ul << value % 64) - 1 : value >> value % 64);
}
static char character(const char *alphabet) { return alphabet[draw() % strlen(alphabet)]; }

/* A block that may be written, and that is compared after the case. */
static char *block(void) { return memset(now->blocks[now->block_count++], 0, block_size); }
/* Likewise, but without a zero, so that a terminator that only the model writes makes a difference. */
static void *dirty_block(void) { return memset(block(), '#', block_size); }
/* A string of up to SIZE characters, in a block. */
static char *text(long size, const char *alphabet) {
  char *to = block();
  size = within(0, size);
  for (long i = 0; i < size; i++)
    to[i] = character(alphabet);
  return to;
}

/* Records a result. An attempt ends at the first one that differs. */
static void out(long value) {
  now->numbers[now->count] = value;
  if (!IS_REAL && (now->count == real.count || value != real.numbers[now->count]))
    siglongjmp(stopped, 1);
  now->count++;
}
/* A case that records these must see both success and failure. */
enum { has_succeeded = 2, has_failed = 4 };
static int seen;
static _Bool out_success(_Bool succeeds) {
  out(succeeds);
  seen |= succeeds ? has_succeeded : has_failed;
  return succeeds;
}
static long out_status(long result) { return out_success(result >= 0), out(result), result; }
static void out_bytes(const void *from, size_t size) { out(!memcmp(memcpy(block(), from, size), real.blocks[now->block_count - 1], size)); }

static void out_sign(long value) { out((value > 0) - (value < 0)); }
static void out_place(const void *p, const void *base) { out(p ? (const char *)p - (const char *)base : -99999); }
static void out_double(double value) {
  long bits = 0;
  memcpy(&bits, &value, sizeof value);
  out(value == value ? bits : -1);
}
static void out_text(const char *s) {
  out(s != 0);
  if (s)
    out((long)strlen(s)), out_bytes(s, strnlen(s, block_size));
}

#include "environments.h"

/* The candidate that each nondeterministic choice takes in an attempt. */
struct attempt {
  unsigned answers[most_answers], count;
};
static struct attempt attempt;
static long candidates[most_candidates];
static unsigned candidate_count;

/* Returns the index of VALUE among the candidates, and adds it if it is new. */
static unsigned candidate(long value) {
  for (unsigned i = 0; i < candidate_count; i++)
    if (candidates[i] == value)
      return i;
  if (candidate_count < most_candidates)
    candidates[candidate_count++] = value;
  return candidate_count - 1;
}
static unsigned answer(unsigned count) { return attempt.count < most_answers ? attempt.answers[attempt.count++] % count : 0; }
static long any(void) { return candidates[answer(candidate_count)]; }

void __VERIFIER_atomic_begin(void) {}
void __VERIFIER_atomic_end(void) {}
void __VERIFIER_assume(int holds) {
  if (!holds)
    siglongjmp(stopped, 1);
}
_Bool __VERIFIER_nondet_bool(void) { return answer(2); }
char __VERIFIER_nondet_char(void) { return (char)any(); }
unsigned char __VERIFIER_nondet_uchar(void) { return (unsigned char)any(); }
int __VERIFIER_nondet_int(void) { return (int)any(); }
unsigned __VERIFIER_nondet_uint(void) { return (unsigned)any(); }
long __VERIFIER_nondet_long(void) { return any(); }
long long __VERIFIER_nondet_longlong(void) { return any(); }
double __VERIFIER_nondet_double(void) {
  const long bits = any();
  double value;
  memcpy(&value, &bits, sizeof value);
  return value;
}
/* Bytes in a block are those of the real block. Others come from the start of any real block. */
void __VERIFIER_nondet_memory(void *to, size_t size) {
  const size_t offset = (uintptr_t)to - (uintptr_t)model.blocks;
  if (offset < sizeof model.blocks) {
    const size_t most = block_size - offset % block_size;
    memcpy(to, (char *)real.blocks + offset, size < most ? size : most);
  } else if (real.block_count) {
    memcpy(to, real.blocks[real.block_count - 1 - answer(real.block_count)], size < block_size ? size : block_size);
  } else {
    memset(to, 0, size < block_size ? size : block_size);
  }
}

/* The library of models, and the initial values of its variables. */
static void *model_library;
static char *code, *variables, *saved;
static size_t variables_size;

static int find_variables(struct dl_phdr_info *info, size_t size, void *name) {
  (void)size;
  if (!strstr(info->dlpi_name, name))
    return 0;
  code = (char *)info->dlpi_addr;
  for (int i = 0; i < info->dlpi_phnum; i++)
    if (info->dlpi_phdr[i].p_type == PT_LOAD && info->dlpi_phdr[i].p_flags & PF_W) {
      variables = (char *)info->dlpi_addr + info->dlpi_phdr[i].p_vaddr;
      variables_size = info->dlpi_phdr[i].p_memsz;
    }
  return 1;
}

/* The models are compiled to report their calls. This has a flag for each byte of their code. */
static char *is_entered;
void __cyg_profile_func_enter(void *function, void *caller) { (void)caller, is_entered[(char *)function - code] = 1; }
void __cyg_profile_func_exit(void *function, void *caller) { (void)function, (void)caller; }

/* The functions and variables that the case has named. */
static struct name {
  const char *text;
  char *address;
} names[100];
static unsigned name_count;
static int report, tested;

static void *model_of(const char *name) {
  for (unsigned i = 0; i < name_count; i++)
    if (names[i].text == name)
      return names[i].address;
  char *found = dlsym(model_library, name);
  if (found < code || found >= variables + variables_size) { /* dlsym() also searches the C library. */
    dprintf(report, "utils/models has no '%s'\n", name);
    syscall(SYS_exit_group, 1);
  }
  names[name_count++] = (struct name){name, found};
  return found;
}

struct test {
  const char *name;
  void (*real)(void), (*model)(void);
};

/* F names a function and V the address of a variable. AS names a model that this C library may know by another name only. */
#define F(name) name
#define V(name) (&name)
#define AS(model_name, name) name
#define IS_MODEL 0
#define CASE(name) static void real_##name(void)
#include "cases.h"
#undef F
#undef V
#undef AS
#undef IS_MODEL
#undef CASE
#define F(name) ((__typeof__(&name))model_of(#name))
#define V(name) ((__typeof__(&name))model_of(#name))
#define AS(model_name, name) ((__typeof__(&name))model_of(#model_name))
#define IS_MODEL 1
#define CASE(name)                                                             \
  static void model_##name(void);                                              \
  static const struct test test_##name __attribute__((used, aligned(8), section("tests"))) = {#name, real_##name, model_##name}; \
  static void model_##name(void)
#include "cases.h"
extern const struct test __start_tests[], __stop_tests[];

static void crash(int signal) { siglongjmp(stopped, signal); }
/* A model that ends the program does not end this one. */
void _exit(int status) {
  if (now == &model)
    siglongjmp(*(ending ? ending : &stopped), 256 + status);
  for (;;)
    syscall(SYS_exit_group, status);
}
void exit(int status) { _exit(status); }

/* Runs a case once, and returns whether it completed. In half of the rounds, errno is left over from an earlier call. */
static _Bool run(void (*call)(void), struct outcome *into, uint64_t with) {
  int *const error = into == &real ? &errno : F(__errno_location)();
  seed = with;
  now = into;
  into->count = into->block_count = into->fact_count = 0;
  ending = 0;
  if (sigsetjmp(stopped, 0))
    return 0;
  *error = with / 4 % 2 ? EINTR : 0;
  call();
  out(*error);
  return 1;
}

/* Runs the model, and returns how many of the results and blocks it has reproduced before the first difference. */
static unsigned score(const struct test *t, uint64_t with) {
  memcpy(variables, saved, variables_size);
  attempt.count = 0;
  unsigned same = 0;
  if (run(t->model, &model, with) && model.count == real.count && model.block_count == real.block_count)
    while (same < real.block_count && !memcmp(model.blocks[same], real.blocks[same], block_size))
      same++;
  return model.count + same;
}

/* Changes a few answers, preferably late ones, and preferably to the result with the index WANTED. */
static void mutate(unsigned wanted, unsigned *random) {
  do {
    unsigned back = (unsigned)rand_r(random) % attempt.count;
    if (rand_r(random) % 2)
      back %= 1 + (unsigned)rand_r(random) % 8;
    const int kind = rand_r(random) % 4;
    attempt.answers[attempt.count - 1 - back] = kind == 0 ? 0 : kind == 1 && wanted < real.count ? candidate(real.numbers[wanted]) : (unsigned)rand_r(random);
  } while (rand_r(random) % 2);
  if (rand_r(random) % 2) /* The change may lead to further choices. */
    for (unsigned i = attempt.count; i < attempt.count + 4 && i < most_answers; i++)
      attempt.answers[i] = rand_r(random) % 2 ? 0 : (unsigned)rand_r(random);
}

static void collect_candidates(void) {
  candidate_count = 0;
  for (long small = 0; small < 4; small++) /* A model adds 1 to a standard descriptor to choose it. */
    candidate(small);
  candidate(-1);
  candidate(0x4c4f4e47); /* lets __model_any_text() return a long string */
  for (unsigned i = 0; i < real.count; i++)
    candidate(real.numbers[i]);
  for (unsigned i = 0; i < real.block_count; i++) {
    int first; /* if the block is one */
    memcpy(&first, real.blocks[i], sizeof first);
    candidate(first), candidate((long)strnlen(real.blocks[i], block_size));
  }
}

static void print(const char *whose, const struct outcome *o, unsigned count) {
  dprintf(report, "  %s:", whose);
  for (unsigned i = 0; i < count; i++)
    dprintf(report, " %ld", o->numbers[i]);
  for (unsigned i = 0; i < o->block_count; i++)
    dprintf(report, " \"%.40s\"", o->blocks[i]);
  dprintf(report, "\n");
}

/* The search climbs from the answers 0 towards a higher score, and starts again if it is stuck. */
static _Bool is_verbose;
static _Bool is_allowed(const struct test *t, uint64_t with) {
  begin_round(with);
  const _Bool completes = run(t->real, &real, with);
  end_round();
  if (!completes)
    return dprintf(report, "%s crashes with the C library\n", t->name), 0;
  collect_candidates();
  struct attempt best = {0};
  unsigned best_score = 0, random = 1;
  for (unsigned tries = 0, stuck = 0; tries < most_tries; tries++, stuck++) {
    if (stuck == 3000 && tries < most_tries - 3000)
      best = (struct attempt){0}, best_score = stuck = 0;
    attempt = best;
    if (attempt.count)
      mutate(best_score, &random);
    const unsigned reached = score(t, with);
    if (reached == real.count + real.block_count) {
      if (is_verbose && tries > most_tries / 10)
        dprintf(report, "%s needs %u attempts\n", t->name, tries);
      return 1;
    }
    if (!attempt.count && !tries)
      break;
    stuck = reached > best_score ? 0 : stuck;
    if (reached >= best_score)
      best = attempt, best_score = reached;
  }
  attempt = best, score(t, with);
  dprintf(report, "%s: the model does not allow what the C library does in the environment '%s', with seed %llu\n", t->name, environment_names[environment], (unsigned long long)with);
  print("library", &real, real.count), print("model  ", &model, model.count + (model.count < real.count));
  return 0;
}

/* Runs the rounds of a case in a child. Returns what it has `seen`, and in the lowest bit whether it failed. */
static int test_in_child(const struct test *t, uint64_t first, unsigned rounds) {
  child_number++;
  const pid_t child = fork();
  if (!child) {
    enter_environment();
    for (unsigned i = 0; i < rounds; i++)
      if (!is_allowed(t, first + i))
        syscall(SYS_exit_group, 1);
    for (unsigned i = 0; i < name_count; i++)
      if (names[i].address >= variables || is_entered[names[i].address - code])
        dprintf(tested, "%s\n", names[i].text);
    syscall(SYS_exit_group, seen);
  }
  const int status = status_of(child);
  if (status > (has_succeeded | has_failed))
    dprintf(report, "%s ends with the status %d\n", t->name, status);
  return status > (has_succeeded | has_failed) ? 1 : status;
}

int main(int count, char **words) {
  unsigned rounds = 8, failed = 0, cases = 0;
  uint64_t first = 0;
  int c;
  while ((c = getopt(count, words, "n:s:v")) != -1)
    if (c == 'n')
      rounds = (unsigned)strtoul(optarg, 0, 10);
    else if (c == 's')
      first = strtoull(optarg, 0, 10);
    else if (c == 'v')
      is_verbose = 1;
    else
      return 2;
  model_library = dlopen(words[optind], RTLD_NOW | RTLD_LOCAL);
  if (!model_library) {
    fprintf(stderr, "models: %s\n", dlerror());
    return 2;
  }
  dl_iterate_phdr(find_variables, strrchr(words[optind], '/'));
  saved = memcpy(malloc(variables_size), variables, variables_size);
  is_entered = calloc((size_t)(variables - code), 1);
  report = out_of_the_way(dup(1)), tested = out_of_the_way(open("tested", O_WRONLY | O_CREAT | O_APPEND, 0666));
  prepare_environments();
  struct sigaction action = {.sa_handler = crash, .sa_flags = SA_NODEFER};
  sigaction(SIGSEGV, &action, 0);
  sigaction(SIGBUS, &action, 0);
  sigaction(SIGFPE, &action, 0);
  for (const struct test *t = __start_tests; t < __stop_tests; t++) {
    _Bool is_asked = optind + 1 == count;
    for (int i = optind + 1; i < count; i++)
      is_asked |= !strcmp(words[i], t->name);
    if (!is_asked)
      continue;
    int result = 0;
    for (environment = 0; environment < environment_count && !(result & 1); environment++)
      result |= test_in_child(t, first + environment * rounds, rounds);
    const _Bool is_one_sided = result == has_succeeded || result == has_failed;
    if (is_one_sided)
      dprintf(report, "%s never %s\n", t->name, result == has_failed ? "succeeds" : "fails");
    cases++, failed += result & 1 || is_one_sided;
  }
  dprintf(report, "%u cases, %u failed\n", cases, failed);
  return failed != 0;
}
