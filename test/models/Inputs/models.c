/* Checks that each model allows every behavior of the real function.
 *
 * cases.h is included twice: its functions call the C library, then the models in
 * utils/models, which are loaded as a shared library. Both get the same random
 * arguments. The test then searches for __VERIFIER_nondet_*() values with which the
 * model matches the library: the same result, the same bytes written, and
 * the same errno. Candidates are the numbers of that outcome, and bytes come from
 * the real blocks.
 *
 *   models MODELS.so [-n ROUNDS] [-s SEED] [CASE]...
 */
#define _GNU_SOURCE
#define __NO_CTYPE 1
#include <arpa/inet.h>
#include <complex.h>
#include <ctype.h>
#include <dirent.h>
#include <dlfcn.h>
#include <err.h>
#include <errno.h>
#include <error.h>
#include <execinfo.h>
#include <fcntl.h>
#include <fenv.h>
#include <fnmatch.h>
#include <getopt.h>
#include <ftw.h>
#include <glob.h>
#include <grp.h>
#include <iconv.h>
#include <ifaddrs.h>
#include <inttypes.h>
#include <langinfo.h>
#include <libintl.h>
#include <link.h>
#include <locale.h>
#include <malloc.h>
#include <math.h>
#include <mntent.h>
#include <monetary.h>
#include <mqueue.h>
#include <net/if.h>
#include <netdb.h>
#include <nl_types.h>
#include <poll.h>
#include <pthread.h>
#include <pty.h>
#include <pwd.h>
#include <regex.h>
#include <resolv.h>
#undef p_type
#include <sched.h>
#include <search.h>
#include <semaphore.h>
#include <setjmp.h>
#include <stdarg.h>
#include <shadow.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <stdio.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/auxv.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/ipc.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/msg.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/swap.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <syslog.h>
#include <termios.h>
#include <threads.h>
#include <time.h>
#include <uchar.h>
#include <ulimit.h>
#include <unistd.h>
#include <utime.h>
#include <utmp.h>
#include <utmpx.h>
#include <wchar.h>
#include <wctype.h>
#include <wordexp.h>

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
int __open64_2(const char *, int), __openat64_2(int, const char *, int), personality(unsigned long), klogctl(int, char *, int), sync_file_range(int, __off64_t, __off64_t, unsigned);
extern char *__progname, *__progname_full;
long __fdelt_chk(long);
sighandler_t bsd_signal(int, sighandler_t);

enum { most_outputs = 64, most_blocks = 12, block_size = 512, most_answers = 64, most_candidates = 40, most_tries = 300000 };

/* The observed outcome of a case. */
struct outcome {
  long numbers[most_outputs];
  unsigned count, block_count;
  char blocks[most_blocks + 1][block_size]; /* memory that the function may write */
};
static struct outcome real, model, *now;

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
static char *block(void) { return now->blocks[now->block_count++]; }
/* A string of up to SIZE characters, in a block. */
static char *text(long size, const char *alphabet) {
  char *to = block();
  size = within(0, size);
  for (long i = 0; i < size; i++)
    to[i] = character(alphabet);
  return to;
}

static void out(long value) { now->numbers[now->count++] = value; }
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
    snprintf(block(), block_size, "%s", s);
}

/* The candidate that each nondeterministic choice takes in this attempt. */
static unsigned answers[most_answers], counts[most_answers], asked;
static long candidates[most_candidates];
static unsigned candidate_count;

static void add_candidate(long value) {
  for (unsigned i = 0; i < candidate_count; i++)
    if (candidates[i] == value)
      return;
  if (candidate_count < most_candidates)
    candidates[candidate_count++] = value;
}
static _Bool is_random; /* instead of one after the other */
static unsigned answer(unsigned count) {
  if (asked == most_answers)
    return 0;
  if (is_random)
    answers[asked] = (unsigned)rand() % count;
  counts[asked] = count;
  return answers[asked++];
}
static long any(void) { return candidates[answer(candidate_count)]; }

void __VERIFIER_atomic_begin(void) {}
void __VERIFIER_atomic_end(void) {}
void __VERIFIER_assume(int holds) {
  if (!holds)
    abort();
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
void __VERIFIER_nondet_memory(void *to, size_t size) {
  const char *from = real.blocks[real.block_count ? real.block_count - 1 : 0]; /* what is returned */
  size_t most = block_size;
  for (unsigned i = 0; i < most_blocks; i++)
    if ((char *)to >= model.blocks[i] && (char *)to < model.blocks[i + 1]) {
      const size_t offset = (size_t)((char *)to - model.blocks[i]);
      from = real.blocks[i] + offset;
      most = block_size - offset;
    }
  memcpy(to, from, size < most ? size : most);
}

/* The library of models, and the initial values of its variables. */
static void *model_library;
static char *variables, *saved;
static size_t variables_size;

static int find_variables(struct dl_phdr_info *info, size_t size, void *name) {
  (void)size;
  if (!strstr(info->dlpi_name, name))
    return 0;
  for (int i = 0; i < info->dlpi_phnum; i++)
    if (info->dlpi_phdr[i].p_type == PT_LOAD && info->dlpi_phdr[i].p_flags & PF_W) {
      variables = (char *)info->dlpi_addr + info->dlpi_phdr[i].p_vaddr;
      variables_size = info->dlpi_phdr[i].p_memsz;
    }
  return 1;
}

static void *model_of(const char *name) {
  void *found = dlsym(model_library, name);
  if (!found) {
    fprintf(stderr, "models: utils/models has no '%s'\n", name);
    exit(2);
  }
  return found;
}

struct test {
  const char *name;
  void (*real)(void), (*model)(void);
};

#define F(name) name
#define V(name) (&name)
#define IS_MODEL 0
#define CASE(name) static void real_##name(void)
#include "cases.h"
#undef F
#undef V
#undef SOURCE
#undef IS_MODEL
#undef CASE
#define F(name) ((__typeof__(&name))model_of(#name))
#define V(name) ((__typeof__(&name))model_of(#name))
#define IS_MODEL 1
#define CASE(name)                                                             \
  static void model_##name(void);                                              \
  static const struct test test_##name __attribute__((used, aligned(8), section("tests"))) = {#name, real_##name, model_##name}; \
  static void model_##name(void)
#include "cases.h"
extern const struct test __start_tests[], __stop_tests[];

static sigjmp_buf crashed;
static void crash(int signal) { siglongjmp(crashed, signal); }
/* A model that ends the program does not end this one. */
void _exit(int status) {
  if (now == &model)
    crash(1);
  for (;;)
    syscall(SYS_exit_group, status);
}

/* Runs a case once, and returns whether it completed. */
static int run(void (*code)(void), struct outcome *into, uint64_t with) {
  seed = with;
  memset(into, 0, sizeof *into);
  now = into;
  if (sigsetjmp(crashed, 1))
    return 0;
  code();
  return 1;
}

static int is_allowed(const struct test *t, uint64_t with) {
  if (!run(t->real, &real, with)) {
    fprintf(stderr, "models: case %s crashes with the C library\n", t->name);
    exit(2);
  }
  candidate_count = 0;
  add_candidate(0);
  for (unsigned i = 0; i < real.count; i++)
    add_candidate(real.numbers[i]);
  for (unsigned i = 0; i < real.block_count; i++) {
    int first; /* if the block is one */
    memcpy(&first, real.blocks[i], sizeof first);
    add_candidate((long)strnlen(real.blocks[i], block_size));
    add_candidate(first);
  }
  add_candidate(1);
  add_candidate(-1);
  asked = 0;
  memset(answers, 0, sizeof answers);
  for (unsigned tries = 0; tries < most_tries; tries++) {
    is_random = tries > most_tries / 10; /* where a loop may always go on */
    memcpy(variables, saved, variables_size);
    asked = 0;
    if (run(t->model, &model, with) && model.count == real.count && model.block_count == real.block_count &&
        !memcmp(model.numbers, real.numbers, sizeof real.numbers) && !memcmp(model.blocks, real.blocks, sizeof real.blocks)) {
      is_random = 0;
      return 1;
    }
    while (!is_random && asked && ++answers[asked - 1] == counts[asked - 1])
      answers[--asked] = 0;
    if (!asked)
      break;
  }
  is_random = 0;
  printf("%s: the model does not allow what the C library does (-s %llu -n 1 %s):", t->name, (unsigned long long)with, t->name);
  for (unsigned i = 0; i < real.count; i++)
    printf(" %ld", real.numbers[i]);
  for (unsigned i = 0; i < real.block_count; i++)
    printf(" \"%.60s\"", real.blocks[i]);
  printf("; last try:");
  for (unsigned i = 0; i < model.count; i++)
    printf(" %ld", model.numbers[i]);
  for (unsigned i = 0; i < model.block_count; i++)
    printf(" \"%.60s\"", model.blocks[i]);
  printf("\n");
  return 0;
}

int main(int count, char **words) {
  unsigned rounds = 20, failed = 0, cases = 0;
  uint64_t first = 1;
  int c;
  while ((c = getopt(count, words, "n:s:")) != -1)
    if (c == 'n')
      rounds = (unsigned)strtoul(optarg, 0, 10);
    else if (c == 's')
      first = strtoull(optarg, 0, 10);
    else
      return 2;
  sigset_t none; /* the parent process may have blocked some */
  sigemptyset(&none), sigprocmask(SIG_SETMASK, &none, 0);
  const int library_index = optind; /* cases change it */
  model_library = dlopen(words[library_index], RTLD_NOW | RTLD_LOCAL);
  if (!model_library) {
    fprintf(stderr, "models: %s\n", dlerror());
    return 2;
  }
  dl_iterate_phdr(find_variables, strrchr(words[library_index], '/'));
  saved = malloc(variables_size);
  memcpy(saved, variables, variables_size);
  struct sigaction action = {.sa_handler = crash};
  sigaction(SIGSEGV, &action, 0);
  sigaction(SIGBUS, &action, 0);
  sigaction(SIGFPE, &action, 0);
  for (const struct test *t = __start_tests; t < __stop_tests; t++) {
    _Bool is_asked = library_index + 1 == count;
    for (int i = library_index + 1; i < count; i++)
      is_asked |= !strcmp(words[i], t->name);
    if (!is_asked)
      continue;
    cases++;
    for (unsigned i = 0; i < rounds; i++)
      if (!is_allowed(t, first + i)) {
        failed++;
        break;
      }
  }
  printf("%u cases, %u failed\n", cases, failed);
  return failed != 0;
}
