/* SPDX-License-Identifier: Apache-2.0 */
/* Detects faults (core/faults.h), and abandons the execution instead of ending the process. The
 * driver links with --wrap for each __wrap_ function below. */

struct fault {
  enum FaultKind kind;
  uint64_t site;
  const struct tv_step *step;
  unsigned region; /* Tells apart the red zones of global variables, which a reproducer arranges
                      differently. */
  int is_in_change;
  int proximity; /* Of its execution. A change may lead to the place of an old fault in a new way.
                  */
};

enum { MAX_FAULTS = 16, MAX_FRAMES = 48 };
static struct outcome {
  struct fault faults[MAX_FAULTS];
  unsigned count;
  int is_abandoned, is_slow, is_huge, has_exited;
  uintptr_t invalid_call; /* An address in the call through an invalid pointer, or 0. */
} outcome;

static jmp_buf recovery;
static void (*uninstrumented_longjmp)(jmp_buf, int);
static uintptr_t abandoned_stack;
static volatile unsigned ticks, start_tick, tick_limit, in_report, in_cleanup;

void *__asan_region_is_poisoned(const void *, size_t);
void *__asan_get_report_address(void);
void __asan_set_error_report_callback(void (*)(const char *));
void __asan_unpoison_memory_region(const void *, size_t);
int __sanitizer_get_ownership(const void *);
void __sanitizer_set_report_fd(void *);

/* SanitizerCoverage's table of basic blocks. The harness is linked last and so ends the library's
 * code. */
extern const struct basic_block {
  uintptr_t address, is_entry;
} __start___sancov_pcs[], __stop___sancov_pcs[];
static uintptr_t library_begin = UINTPTR_MAX, library_end;

/* Hides the table of basic blocks from libFuzzer, which would scan it for each new input. */
void __wrap___sanitizer_cov_pcs_init(void) {}

static int is_in_library(const void *code) {
  return library_begin <= (uintptr_t)code && (uintptr_t)code < library_end;
}

/* Approximates the addresses of the functions that a change under review has edited. */
enum { CODE_CHUNK = 256, CODE_CHUNKS = 1 << 18 };
static uint8_t is_changed_code[CODE_CHUNKS];

static int is_in_change(uintptr_t code) { return is_changed_code[code / CODE_CHUNK % CODE_CHUNKS]; }

/* Adds a code address to the hash SITE, whose lowest bit says if one of them is in the change. */
static uintptr_t extend_site(uintptr_t site, uintptr_t code) {
  return tv_mix(site, code) << 1 | (site & 1) | is_in_change(code);
}

/* Hashes the COUNT innermost return addresses. Only the library is known to have frame pointers. */
static uintptr_t call_site(void **frame, int count) {
  uintptr_t hash = 0;
  for (; count-- && is_in_library(frame[1]); frame = frame[0])
    hash = extend_site(hash, (uintptr_t)frame[1]);
  return hash;
}

static uintptr_t function_at(uintptr_t code) {
  uintptr_t entry = 0;
  for (const struct basic_block *b = __start___sancov_pcs; b < __stop___sancov_pcs; b++)
    if (b->is_entry && entry < b->address && b->address <= code)
      entry = b->address;
  return entry;
}

enum stack_summary {
  /* A hash of the library's two innermost code addresses: unrelated bugs fail in one helper. */
  WITH_CALLER,
  FUNCTIONS, /* The same for their functions, since a hang is interrupted anywhere. */
  CYCLE /* The lowest code address of a recursion. */
};

static uintptr_t unwind(enum stack_summary summary) {
  void *frames[MAX_FRAMES];
  uintptr_t result = 0;
  in_report = 1;
  const int count = backtrace(frames, summary == CYCLE ? MAX_FRAMES : MAX_FRAMES / 3);
  in_report = 0;
  for (int i = summary == CYCLE ? MAX_FRAMES / 2 : 0; i < count; i++) {
    if (!is_in_library(frames[i]))
      continue;
    const uintptr_t code =
        summary == FUNCTIONS ? function_at((uintptr_t)frames[i]) : (uintptr_t)frames[i];
    if (result && summary != CYCLE)
      return extend_site(extend_site(0, result), code);
    if (!result || code < result)
      result = code;
  }
  return extend_site(0, result);
}

static int has_fault(uint64_t site) {
  for (unsigned i = 0; i < outcome.count; i++)
    if (outcome.faults[i].site == site)
      return 1;
  return 0;
}

/* PLACE is a result of extend_site(). */
static void add_fault(enum FaultKind kind, uintptr_t place) {
  const uint64_t site = tv_mix(tv_mix(0, place), kind);
  if (outcome.is_abandoned || has_fault(site))
    return;
  outcome.count -= outcome.count == MAX_FAULTS;
  outcome.faults[outcome.count++] = (struct fault){kind, site, tv_current->step, 0, place & 1, 0};
}

static _Noreturn void abandon_at(uintptr_t stack) {
  if (!tv_in_execution)
    _exit(EXIT_FAILURE);
  tv_in_call = tv_in_allocator = in_report = 0;
  outcome.is_abandoned = 1;
  abandoned_stack = stack;
  uninstrumented_longjmp(recovery, 1);
  __builtin_unreachable();
}

static _Noreturn void abandon(void) { abandon_at((uintptr_t)__builtin_frame_address(0)); }

static _Noreturn void end_execution(void) {
  outcome.has_exited = !outcome.is_abandoned;
  abandon();
}

/* Returns true if an invalid access to ADDRESS may be the harness's fault: it is next to a buffer
 * whose size was guessed, or in a buffer of which the library was not expected to take ownership.
 */
static int is_misuse(uintptr_t address) {
  const struct tv_block *nearest = NULL;
  uintptr_t least = 1024;
  for (const struct tv_block *b = tv_blocks + 1; b <= tv_blocks + tv_block_count; b++) {
    const uintptr_t end = b->begin + b->size;
    const uintptr_t distance = address < b->begin ? b->begin - address
                               : address > end    ? address - end
                                                  : 0;
    if (distance <= least)
      least = distance, nearest = b;
  }
  return nearest && nearest->origin == TV_BY_HARNESS && (nearest->is_guessed || !nearest->is_live);
}

static _Noreturn void invalid_access(uintptr_t address, uintptr_t site) {
  if (!is_misuse(address))
    add_fault(MemoryFault, site);
  extern char _end[];
  if (outcome.count && address < (uintptr_t)_end)
    outcome.faults[outcome.count - 1].region = address / 64 % 8;
  abandon();
}

#define ON_ACCESS(name)                                                \
  void __wrap___asan_report_##name##_noabort(uintptr_t address) {      \
    invalid_access(address, call_site(__builtin_frame_address(0), 2)); \
  }
#define ON_ARITHMETIC(name)                                                               \
  void __wrap___ubsan_handle_##name(void) {                                               \
    if (tv_in_call)                                                                       \
      add_fault(ArithmeticFault, extend_site(0, (uintptr_t)__builtin_return_address(0))); \
  }
#define ON_FATAL(name, kind)                                   \
  void __wrap_##name(void) {                                   \
    add_fault(kind, call_site(__builtin_frame_address(0), 2)); \
    abandon();                                                 \
  }
/* The arguments of these functions are integers and pointers, and so are passed in the same way. */
#define REPLACE(name, result)                                          \
  long __real_##name(long, long, long, long, long, long);              \
  long __wrap_##name(long a, long b, long c, long d, long e, long f) { \
    return tv_in_call && is_in_library(__builtin_return_address(0))    \
               ? result                                                \
               : __real_##name(a, b, c, d, e, f);                      \
  }
#define ON_EXIT(name) REPLACE(name, (end_execution(), 0))
#define SKIPPED(name) REPLACE(name, 0)
#define CHECKED(name)
#include "../core/faults.def"
#include "wrapped.def"

static void check_range(const void *begin, size_t size, const void *code) {
  const void *invalid = size > TV_MAX_HEAP_SIZE ? begin : __asan_region_is_poisoned(begin, size);
  if (invalid)
    invalid_access((uintptr_t)invalid, extend_site(0, (uintptr_t)code));
}

/* After its own report, AddressSanitizer would perform these writes and corrupt the process. */
#define CHECK_WRITE(name, source_type)                           \
  void *__real_##name(void *, source_type, size_t);              \
  void *__wrap_##name(void *to, source_type from, size_t size) { \
    if (tv_in_call)                                              \
      check_range(to, size, __builtin_return_address(0));        \
    return __real_##name(to, from, size);                        \
  }
CHECK_WRITE(__asan_memcpy, const void *)
CHECK_WRITE(__asan_memmove, const void *)
CHECK_WRITE(__asan_memset, int)

void __asan_on_error(void) { in_report = 1; }

/* Handles an error in a function of the C library. AddressSanitizer holds locks here, so the
 * execution continues until the next tick or the end of the call. */
static void on_sanitizer_report(const char *report) {
  (void)report;
  if (tv_in_call && !is_misuse((uintptr_t)__asan_get_report_address()))
    add_fault(MemoryFault, unwind(WITH_CALLER));
  outcome.is_abandoned = in_report = 1;
}

static void on_leave(void) {
  if (outcome.is_abandoned)
    abandon();
}

static void on_unknown_free(void *pointer) {
  if (!__sanitizer_get_ownership(pointer))
    tv_blocks[tv_block_at((uintptr_t)pointer)].origin == TV_BY_HARNESS
        ? abandon()
        : invalid_access((uintptr_t)pointer, unwind(WITH_CALLER));
}

static void on_limit(int is_one_block) {
  outcome.is_slow = !is_one_block;
  if (outcome.is_slow && tv_pumped_size < TV_PADDING)
    add_fault(HangFault, unwind(FUNCTIONS));
  abandon();
}

/* Woven automata call these two functions. */
void __transver_violation(const char *where) {
  add_fault(AutomatonFault, extend_site(0, (uintptr_t)where));
  abandon();
}
static unsigned choices_until_yes;
int __transver_choose(void) { return choices_until_yes && !--choices_until_yes; }

static void __transver_on_signal(int number, siginfo_t *info, void *context) {
  const mcontext_t *registers = &((ucontext_t *)context)->uc_mcontext;
#if defined(__x86_64__)
  const uintptr_t stack = registers->gregs[REG_RSP], code = registers->gregs[REG_RIP];
  const uintptr_t *return_address = (const uintptr_t *)stack;
#elif defined(__aarch64__)
  const uintptr_t stack = registers->sp, code = registers->pc;
  const uintptr_t *return_address = (const uintptr_t *)&registers->regs[30];
#endif
  const uintptr_t address = (uintptr_t)info->si_addr;
  if (number == SIGALRM) {
    const unsigned elapsed = ++ticks - start_tick;
    if ((tv_in_execution || in_cleanup) && elapsed > 5000)
      _exit(EXIT_FAILURE);
    /* Other code may hold a lock. Entry points call much of it, such as operator new. */
    const int may_hold_lock =
        in_report || (mode >= CampaignFuzzTargets && elapsed < tick_limit + 16);
    if (!tv_in_call || tv_in_allocator || (may_hold_lock && !is_in_library((void *)code)) ||
        (elapsed <= tick_limit + tv_pumped_size / 2048 && !outcome.is_abandoned))
      return;
    tv_in_call = 0;
    outcome.is_slow = 1;
    if (tv_pumped_size < TV_PADDING)
      add_fault(HangFault, unwind(FUNCTIONS));
  } else if (tv_in_call) {
    tv_in_call = 0;
    if (number == SIGSEGV && address + 4096 - stack < 1 << 20)
      add_fault(StackFault, unwind(CYCLE));
    else if (number == SIGSEGV && code == address) /* Unrelated calls have the target null. */
      add_fault(MemoryFault, extend_site(0, outcome.invalid_call = *return_address - 1));
    else if (number != SIGABRT)
      add_fault(MemoryFault,
                is_in_library((void *)code) ? extend_site(0, code) : unwind(WITH_CALLER));
  }
  abandon_at(stack);
}

static void install_handlers(void) {
  static char handler_stack[1 << 18];
  for (const struct basic_block *b = __start___sancov_pcs; b < __stop___sancov_pcs; b++) {
    /* The linker puts the initializers of C++ objects before the runtimes. */
    if (b->address < (uintptr_t)install_handlers)
      continue;
    library_begin = b->address < library_begin ? b->address : library_begin;
    library_end = b->address > library_end ? b->address : library_end;
  }
  /* The sanitizer's longjmp() clears the shadow of the whole stack when a signal handler calls it.
   */
  uninstrumented_longjmp = (void (*)(jmp_buf, int))dlsym(RTLD_NEXT, "_longjmp");
  unwind(WITH_CALLER); /* Loads the unwinder. */
  __asan_set_error_report_callback(on_sanitizer_report);
  __sanitizer_set_report_fd((void *)(intptr_t)open("/dev/null", O_WRONLY));
  sigaltstack(&(stack_t){.ss_sp = handler_stack, .ss_size = sizeof handler_stack}, NULL);
  const struct sigaction action = {.sa_sigaction = __transver_on_signal,
                                   .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART};
  const int signals[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGALRM};
  for (size_t i = 0; i < sizeof signals / sizeof *signals; i++)
    sigaction(signals[i], &action, NULL);
  /* Pending signals coalesce, so time in which the process is not scheduled counts as one tick. */
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 2000}, {0, 2000}}, NULL);
}
