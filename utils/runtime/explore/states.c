/* SPDX-License-Identifier: Apache-2.0 */
/* The harness of the `states` engine. usage: PROGRAM MAX-TRANSITIONS
 *
 * When the program asks for an input, its variables, stack and registers are saved as a state. Each
 * new state is later resumed once for every value in the input's domain. States are compared byte
 * by byte, so dead values can only cause additional states.
 *
 * The search is breadth-first, but prefers states whose small values, which often encode a mode,
 * occur in a rare combination.
 *
 * The last line of output is `false`, preceded by the inputs, or `true: N states`, or the reason
 * why the search was incomplete. With TRANSVER_MSAN, a state includes MemorySanitizer's shadow. */
#undef _FORTIFY_SOURCE /* It forbids jumps between stacks. */
#define _GNU_SOURCE
#include "../common/linkage.h"
#include "../common/nondet.h"
#include <setjmp.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <ucontext.h>
#include <unistd.h>
#ifdef TRANSVER_MSAN
#include "../common/msan32.c"
#endif

API const long long *__transver_domain;
extern char __data_start[], _end[];
extern int __real_main(int argc, char **argv, char **envp);

enum { GUARD = 1 << 16, STACK = 8 << 20, MEMORY = 400 << 20, BUCKETS = 1 << 20, RANKS = 33 };

struct state {
  struct state *parent, *next_in_bucket, *next_in_queue;
  long long value; /* The input that leads from the parent to this state. */
  const char *type;
  const long long *domain;
  jmp_buf *registers;
  size_t size;
  char *stack_pointer;
  uint32_t words[];
};

/* All variables of the harness. The rest of the data segment belongs to the program. */
static struct {
  char stack[2 * GUARD + STACK] __attribute__((aligned(16))), signal_stack[1 << 16];
  jmp_buf search;
  struct state *buckets[BUCKETS], *first[RANKS], *last[RANKS];
  unsigned mode_counts[BUCKETS];
  struct state *current, *fresh;
  char *memory_end;
  long long value;
  const char *volatile incomplete;
  volatile unsigned is_running, ticks;
  unsigned count;
} own;

enum outcome { ENDED = 1, SUSPENDED, FAILED };

static _Noreturn void leave(enum outcome how) {
  own.is_running = 0;
  _longjmp(own.search, how);
}

static _Noreturn void finish(const char *result) {
  dprintf(1, "%s\n", result);
  _exit(0);
}

static void on_signal(int number) {
  if (number == SIGPROF) {
    if (own.is_running && ++own.ticks > 3)
      finish("an execution runs too long without an input");
    return;
  }
#ifdef TRANSVER_MSAN
  finish("an execution uses an uninitialized value or crashes");
#endif
  if (!own.is_running)
    finish("the program corrupts memory");
  own.incomplete = "an execution crashes";
  leave(ENDED);
}

static char *transfer_region(char *copy, char *at, size_t size, int restores) {
  if (size > (size_t)(own.memory_end - copy))
    finish("the program has too many states");
  memcpy(restores ? at : copy, restores ? copy : at, size);
  return copy + size;
}

/* Copies the program's memory to or from S, and returns its size. */
static size_t transfer(struct state *s, int restores) {
  char *const regions[][2] = {{__data_start, (char *)&own},
                              {(char *)(&own + 1), _end},
                              {s->stack_pointer, own.stack + sizeof own.stack}};
  char *copy = (char *)s->words;
  for (int i = 0; i < 3; i++) {
    copy = transfer_region(copy, regions[i][0], regions[i][1] - regions[i][0], restores);
#ifdef TRANSVER_MSAN
    copy = transfer_region(copy, SHADOW(regions[i][0]), regions[i][1] - regions[i][0], restores);
#endif
  }
  return copy - (char *)s->words;
}

/* Adds the suspended program to the queue, unless its state is known. */
static void save(void) {
  struct state *const s = own.fresh;
  s->size = transfer(s, 0);
  const size_t variables = (_end - __data_start - sizeof own) / 4;
  uint32_t hash = 0, mode = (uintptr_t)s->domain;
  for (size_t i = 0; i < s->size / 4; i++)
    hash = ((hash << 5 | hash >> 27) ^ s->words[i]) * 0x9e3779b1;
  struct state **const bucket = &own.buckets[hash / (UINT32_MAX / BUCKETS + 1)];
  for (const struct state *old = *bucket; old; old = old->next_in_bucket)
    if (old->size == s->size && old->domain == s->domain && !memcmp(old->words, s->words, s->size))
      return;
  s->next_in_bucket = *bucket;
  *bucket = s;
  s->parent = own.current;
  s->value = own.value;
  for (size_t i = 0; i < variables; i++) {
    const int32_t word = s->words[i];
    mode = mode * 131 + (word < -1024  ? 32
                         : word < 0    ? 33
                         : word < 32   ? word
                         : word < 1024 ? 34
                                       : 35);
  }
  const unsigned rank = 32 - __builtin_clz(++own.mode_counts[mode % BUCKETS]);
  *(own.first[rank] ? &own.last[rank]->next_in_queue : &own.first[rank]) = s;
  own.last[rank] = s;
  own.count++;
  own.fresh = (struct state *)((char *)(s + 1) + (s->size + 7) / 8 * 8);
  if ((char *)(own.fresh + 1) > own.memory_end)
    finish("the program has too many states");
  *own.fresh = (struct state){0};
}

static _Noreturn void report_violation(void) {
  struct state last = {.parent = own.current, .value = own.value}, *s = &last;
  for (; s->parent; s = s->parent)
    s->parent->next_in_queue = s;
  for (; s != &last; s = s->next_in_queue)
    dprintf(1, "input %s %lld\n", s->type, s->next_in_queue->value);
  finish("false");
}

static void start(void) {
  char *arguments[] = {"program", 0};
  __real_main(1, arguments, arguments + 1);
  leave(ENDED);
}

/* Runs the program from the current state, or from its start, until it ends or asks for an input.
 */
static void step(void) {
  switch (_setjmp(own.search)) {
  case FAILED:
    report_violation();
  case SUSPENDED:
    save();
    return;
  case ENDED:
    return;
  }
  own.ticks = 0;
  if (own.current) {
    transfer(own.current, 1);
    own.is_running = 1;
    _longjmp(*own.current->registers, 1);
  }
  ucontext_t context;
  getcontext(&context);
  context.uc_stack = (stack_t){.ss_sp = own.stack, .ss_size = sizeof own.stack};
  context.uc_link = 0;
  makecontext(&context, start, 0);
  own.is_running = 1;
  setcontext(&context);
  finish("cannot start the program");
}

static __attribute__((noinline)) _Noreturn void suspend(void) {
  own.fresh->stack_pointer = __builtin_frame_address(0);
  leave(SUSPENDED);
}

static __attribute__((noinline)) long long choose(const long long *domain, const char *type) {
  static const long long zero[] = {1, 0};
  if (!domain) {
    own.incomplete = "an input has too many values";
    domain = zero;
  }
  __transver_domain = 0;
  jmp_buf registers;
  memset(registers, 0, sizeof registers);
  own.fresh->domain = domain;
  own.fresh->type = type;
  own.fresh->registers = &registers;
  if (!_setjmp(registers))
    suspend();
#ifdef TRANSVER_MSAN
  __msan_retval_tls[0] = 0;
#endif
  return own.value;
}

int __wrap_main(int argc, char **argv) {
  unsigned long transitions = argc > 1 ? strtoul(argv[1], 0, 10) : -1;
  own.fresh =
      mmap(0, MEMORY, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (own.fresh == MAP_FAILED ||
      mprotect((void *)(((uintptr_t)own.stack + GUARD) & -GUARD), GUARD, PROT_NONE))
    finish("out of memory");
  own.memory_end = (char *)own.fresh + MEMORY;
  sigaltstack(&(stack_t){.ss_sp = own.signal_stack, .ss_size = sizeof own.signal_stack}, 0);
  for (const int *number = (int[]){SIGPROF, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, 0};
       *number; number++)
    sigaction(*number,
              &(struct sigaction){.sa_handler = on_signal,
                                  .sa_flags = SA_ONSTACK | SA_NODEFER | SA_RESTART},
              0);
  setitimer(ITIMER_PROF, &(struct itimerval){{0, 100000}, {0, 100000}}, 0);

  step();
  for (unsigned rank = 1; rank < RANKS; rank++) {
    if (!(own.current = own.first[rank]))
      continue;
    own.first[rank] = own.current->next_in_queue;
    for (int i = 1; i <= own.current->domain[0]; i++) {
      if (!transitions--)
        finish("the program has too many states");
      own.value = own.current->domain[i];
      step();
    }
    rank = 0;
  }
  if (own.incomplete)
    finish(own.incomplete);
  dprintf(1, "true: %u states\n", own.count + 1);
  _exit(0);
}

void reach_error(void) { leave(FAILED); }
void __wrap_exit(void) { leave(ENDED); }
void __wrap_abort(void) { leave(ENDED); }
void __wrap___assert_fail(void) { leave(ENDED); }
API void __VERIFIER_assume(int holds) {
  if (!holds)
    leave(ENDED);
}

API _Bool __VERIFIER_nondet_bool(void) {
  static const long long both[] = {2, 0, 1};
  return choose(both, "_Bool");
}
#define NONDET(name, type) \
  API type __VERIFIER_nondet_##name(void) { return (type)choose(__transver_domain, #type); }
NONDET_INTEGERS(NONDET)
NONDET(float, float)
NONDET(double, double)
