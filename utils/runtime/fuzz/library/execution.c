/* SPDX-License-Identifier: Apache-2.0 */
#include "execution.h"
#include "../../hangs/hangs.h"
#include "../core/reset.h"
#include "../core/signals.h"
#include "../core/supervisor.h"
#include "campaign.h"
#include "code.h"
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <setjmp.h>
#include <sys/mman.h>
#include <unistd.h>

volatile unsigned ticks;
unsigned extra_ticks;
struct outcome outcome;
struct tv_comparison_log comparisons;
unsigned chosen;

static const struct tv_sequence *running;
static struct execution_options current;
static int null_device = -1, finds_leaks;
static unsigned choices_until_yes;
static jmp_buf recovery;
static void (*uninstrumented_longjmp)(jmp_buf, int);
static uintptr_t abandoned_stack;
static volatile unsigned start_tick, tick_limit, in_report, in_cleanup;

void *__asan_region_is_poisoned(const void *, size_t);
void *__asan_get_report_address(void);
void __asan_set_error_report_callback(void (*)(const char *));
void __asan_unpoison_memory_region(const void *, size_t);
int __sanitizer_get_ownership(const void *);
void __sanitizer_set_report_fd(void *);

/*--- The harness ---*/

static void on_limit(int is_one_block), on_unknown_free(void *pointer), on_leave(void);

static int may_run(const struct tv_step *step) {
  worker->Step = step - tv_steps;
  return !current.suspended_until || step->flags & TV_ENTRY ||
         current.suspended_until[step - tv_steps] <= ticks;
}

static const char *hex(const uint8_t *data, size_t size) {
  static char text[2 * TV_MAX_DATA + 1];
  for (size_t i = 0; i < 2 * size; i++)
    text[i] = "0123456789abcdef"[data[i / 2] >> (i % 2 ? 0 : 4) & 15];
  text[2 * size] = 0;
  return text;
}

/* Unlike tmpfile(), this works when a program has filled the file system. */
static FILE *memory_file(void) { return fdopen(memfd_create("input", 0), "w+"); }

#define TV_SUPERVISED
#define TV_TRACE(...)                                                                      \
  (current.trace ? (void)(fprintf(current.trace, __VA_ARGS__), fputc('\n', current.trace)) \
                 : (void)0)
#define TV_ALLOCATION_SITE() call_site(__builtin_frame_address(0), 3)
#define TV_ON_LIMIT on_limit
#define TV_ON_UNKNOWN_FREE on_unknown_free
#define TV_ON_LEAVE on_leave
#define TV_TEMPORARY_FILE memory_file
#define TV_MAY_RUN may_run
#include "../harness/harness-objects.h"

/*--- Faults ---*/

static uintptr_t unwind(enum stack_summary summary) {
  in_report = 1;
  const uintptr_t site = summarize_stack(summary);
  in_report = 0;
  return site;
}

int has_fault(uint64_t site) {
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

static void note_failed_allocation(void) {
  if (running->count && tv_current == &running->calls[running->count - 1])
    outcome.has_failed_allocation |= tv_current->failing_allocation && !tv_failure.remaining;
}

static void on_leave(void) {
  note_failed_allocation();
  if (outcome.is_abandoned)
    abandon();
  /* Set-up and clean-up are no part of the sequence. */
  const size_t index = ((uintptr_t)tv_current - (uintptr_t)running->calls) / sizeof *tv_current;
  if (index < running->count)
    outcome.returned |= UINT64_C(1) << index;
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
  tv_forget_cleanups();
  abandon_at(stack);
}

#pragma weak __transver_hang_settings
static void pause_hang_detector(int is_paused) {
  if (&__transver_hang_settings)
    __transver_hang_settings = (struct HangSettings){.is_paused = is_paused, .is_test = 1};
}

/* Ends an infinite execution at the next tick. */
void __transver_on_hang(const struct HangReply *reply) {
  outcome.stuck_at = tv_mix(reply->PC, reply->Verdict);
  if (reply->Verdict == HangInfinite)
    tick_limit = 0;
}

/*--- The process ---*/

/* The code under test must not end the process or close its files, which no reset could undo. This
 * protects the fuzzer. It is the sandbox that protects the system. */

static int is_standard(FILE *file) { return file == stdin || file == stdout || file == stderr; }

int __real_close(int), __real_fclose(FILE *);
int __wrap_close(int descriptor) {
  return tv_in_call && 0 <= descriptor && descriptor <= null_device ? 0 : __real_close(descriptor);
}
int __wrap_fclose(FILE *file) { return tv_in_call && is_standard(file) ? 0 : __real_fclose(file); }

/* The C library allocates a stream, but the caller of fopen() has to release it. */
#define OPENS_STREAM(name)                                                \
  FILE *__real_##name(const char *, const char *);                        \
  FILE *__wrap_##name(const char *path, const char *access) {             \
    FILE *file = __real_##name(path, access);                             \
    const unsigned block = tv_in_call ? tv_block_at((uintptr_t)file) : 0; \
    if (block && is_in_library(__builtin_return_address(0))) {            \
      tv_blocks[block].is_stream = 1;                                     \
      tv_blocks[block].site = TV_ALLOCATION_SITE();                       \
    }                                                                     \
    return file;                                                          \
  }
OPENS_STREAM(fopen)
OPENS_STREAM(fopen64)

/* A reset makes the library create its keys again, and a process has only a thousand. */
static uint64_t created_keys[PTHREAD_KEYS_MAX / 64];

int __real_pthread_key_create(pthread_key_t *, void (*)(void *)),
    __real_pthread_key_delete(pthread_key_t),
    __real_pthread_setspecific(pthread_key_t, const void *);
int __wrap_pthread_key_create(pthread_key_t *key, void (*destructor)(void *)) {
  const int error = __real_pthread_key_create(key, destructor);
  if (!error && tv_in_call && is_in_library(__builtin_return_address(0)))
    created_keys[*key / 64] |= UINT64_C(1) << *key % 64;
  return error;
}
int __wrap_pthread_key_delete(pthread_key_t key) {
  const int error = __real_pthread_key_delete(key);
  if (!error)
    created_keys[key / 64] &= ~(UINT64_C(1) << key % 64);
  return error;
}
int __wrap_pthread_setspecific(pthread_key_t key, const void *value) {
  if (tv_in_call)
    tv_keep(value);
  return __real_pthread_setspecific(key, value);
}

static void delete_keys(void) {
  for (unsigned word = 0; word < PTHREAD_KEYS_MAX / 64; word++)
    for (; created_keys[word]; created_keys[word] &= created_keys[word] - 1)
      __real_pthread_key_delete(64 * word + __builtin_ctzll(created_keys[word]));
}

/* Catches the calls of exit() that the linker cannot redirect, such as that in err(). */
static void on_process_exit(void) {
  if (!tv_in_call)
    return;
  tv_in_call = 0;
  atexit(on_process_exit);
  end_execution();
}

void prepare_executions(void) {
  finds_leaks = is_requested(LeakFault);
  pause_hang_detector(1);
  /* The sanitizer's longjmp() clears the shadow of the whole stack when a signal handler calls it.
   */
  uninstrumented_longjmp = (void (*)(jmp_buf, int))dlsym(RTLD_NEXT, "_longjmp");
  unwind(WITH_CALLER); /* Loads the unwinder. */
  __asan_set_error_report_callback(on_sanitizer_report);
  __sanitizer_set_report_fd((void *)(intptr_t)open("/dev/null", O_WRONLY));
  tv_catch_signals((const int[]){SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGALRM, 0},
                   __transver_on_signal);
  /* Pending signals coalesce, so time in which the process is not scheduled counts as one tick. */
  tv_set_timer(ITIMER_REAL, 2, 1);
  comparisons.code_begin = library_begin;
  comparisons.code_end = library_end;
  tv_active_log = &comparisons;
  null_device = open("/dev/null", O_RDWR);
  tv_require_to_start(tv_save_state(
      mode == CampaignPrograms ? TV_RESET_STANDARD_IO : TV_RESET_STREAMS, null_device));
  atexit(on_process_exit);
  signal(SIGPIPE, SIG_IGN);
  signal(SIGXFSZ, SIG_IGN);
}

/*--- One execution ---*/

static int is_unmarked(const struct tv_block *b) {
  return b->is_live && (b->origin == TV_BY_LIBRARY || b->is_stream) && b->mark != tv_epoch;
}

static int has_unmarked(void) {
  for (unsigned block = 1; block <= tv_block_count; block++)
    if (is_unmarked(&tv_blocks[block]))
      return 1;
  return 0;
}

static void find_leaks(void) {
  tv_epoch++;
  if (!has_unmarked())
    return;
  tv_mark_roots();
  for (const struct tv_section *s = tv_sections; s < tv_sections + 2 && has_unmarked(); s++)
    tv_mark((uintptr_t)s->begin, s->end - s->begin);
  /* A structure is usually allocated from its root, so this reports only the root. */
  for (unsigned block = 1; block <= tv_block_count; block++)
    if (is_unmarked(&tv_blocks[block])) {
      add_fault(LeakFault, tv_blocks[block].site);
      outcome.leaks_stream |= tv_blocks[block].is_stream;
      tv_mark_block(block);
    }
}

void execute(const struct tv_sequence *sequence, struct execution_options options) {
  outcome.count = outcome.is_abandoned = outcome.is_slow = outcome.has_exited = 0;
  outcome.invalid_call = outcome.stuck_at = outcome.returned = 0;
  outcome.has_failed_allocation = outcome.leaks_stream = 0;
  running = sequence;
  current = options;
  if (options.detects_hangs)
    pause_hang_detector(0);
  FILE *const latest_stream = tv_latest_stream();
  start_tick = ticks;
  tick_limit = mode >= CampaignFuzzTargets && options.limit < LONG_LIMIT
                   ? options.limit * ENTRY_FACTOR
                   : options.limit;
  tick_limit += extra_ticks;
  choices_until_yes = chosen;
  tv_forget_comparisons(&comparisons);
  tv_in_execution = 1;
  if (!_setjmp(recovery)) {
    if (mode < CampaignFuzzTargets)
      tv_run_setup();
    tv_run_sequence(sequence);
    /* A program may leave its memory to the system. The base commit shows whether it does. */
    if (finds_leaks && (mode != CampaignPrograms || proximity_to_change()))
      find_leaks();
  } else if ((uintptr_t)__builtin_frame_address(0) - abandoned_stack < 64 << 20) {
    __asan_unpoison_memory_region((void *)abandoned_stack,
                                  (uintptr_t)__builtin_frame_address(0) - abandoned_stack);
  }
  if (outcome.is_abandoned)
    note_failed_allocation();
  tv_in_execution = 0;
  in_cleanup = 1;
  outcome.is_huge = tv_pumped_size > TV_PADDING;
  /* A fuzz target is written to keep its state, which may be expensive to set up. */
  const int resets =
      mode != CampaignFuzzTargets || outcome.is_abandoned || tv_current->step->flags & TV_STATEFUL;
  if (resets) {
    tv_restore_state(latest_stream, options.trace);
    delete_keys();
    tv_file_count = 0;
  }
  for (const struct tv_block *b = tv_blocks + 1; b <= tv_blocks + tv_block_count; b++)
    if (b->is_live && (resets ? b->origin != TV_BY_SYSTEM : b->origin == TV_BY_HARNESS))
      free((void *)b->begin);
  tv_end_execution();
  in_cleanup = 0;
  if (options.detects_hangs)
    pause_hang_detector(1);
  outcome.ticks = ticks - start_tick;
  outcome.last_step = tv_current ? tv_current->step : NULL;
}
