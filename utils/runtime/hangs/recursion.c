/* SPDX-License-Identifier: Apache-2.0 */
/* Passes stack overflows to the analyzer. A recursion costs nothing until then. */
#include "probe.h"
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unwind.h>

#ifdef __x86_64__
enum { PC = REG_RIP, SP = REG_RSP, LEGACY_STATE = 0 };
static const int encoded[] = {REG_RAX, REG_RCX, REG_RDX, REG_RBX, REG_RSP, REG_RBP,
                              REG_RSI, REG_RDI, REG_R8,  REG_R9,  REG_R10, REG_R11,
                              REG_R12, REG_R13, REG_R14, REG_R15};
#else
enum { PC = REG_EIP, SP = REG_ESP, LEGACY_STATE = 112 };
static const int encoded[] = {REG_EAX, REG_ECX, REG_EDX, REG_EBX,
                              REG_ESP, REG_EBP, REG_ESI, REG_EDI};
#endif

struct unwinding {
  struct HangRequest *request;
  unsigned count;
};

static _Unwind_Reason_Code add_return_address(struct _Unwind_Context *context, void *data) {
  struct unwinding *state = data;
  const uintptr_t address = _Unwind_GetIP(context);
  if (state->count || address == state->request->PC)
    state->request->Frames[state->count++] = address;
  return state->count < HangMaxFrames ? _URC_NO_REASON : _URC_END_OF_STACK;
}

void __transver_examine_signal(enum HangQuestion question, void *context) {
  const mcontext_t *machine = &((ucontext_t *)context)->uc_mcontext;
  struct probe *probe = __transver_new_probe();
  if (!probe)
    return;
  struct HangRequest *request = &probe->request;
  for (unsigned i = 0; i < sizeof encoded / sizeof *encoded; i++)
    request->Registers[i] = (uintptr_t)machine->gregs[encoded[i]];
  request->PC = (uintptr_t)machine->gregs[PC];
  request->Flags = machine->gregs[REG_EFL];
  const volatile uint8_t *state = (const uint8_t *)machine->fpregs + LEGACY_STATE;
  const struct _fpx_sw_bytes *format = (const struct _fpx_sw_bytes *)(state + 464);
  const unsigned size = format->magic1 == FP_XSTATE_MAGIC1 ? format->xstate_size : 512;
  for (unsigned i = 0; i < size && i < sizeof request->ExtendedState; i++)
    request->ExtendedState[i] = state[i];
  _Unwind_Backtrace(add_return_address, &(struct unwinding){request, 0});
  request->Question = question;
  request->Budget = 10000000;
  __transver_run_probe(probe);
  if (*probe->reply.Message)
    __transver_deliver(&probe->reply);
  SYSCALL(munmap, probe, sizeof *probe);
}

enum { SIGNAL_STACK_SIZE = 1 << 18 };
static struct sigaction previous;

static void on_segmentation_fault(int number, siginfo_t *info, void *context) {
  const uintptr_t top = ((ucontext_t *)context)->uc_mcontext.gregs[SP];
  if (info->si_code > 0 && (uintptr_t)info->si_addr + 4096 - top < 1 << 20)
    __transver_examine_signal(HangAtOverflow, context);
  if (previous.sa_flags & SA_SIGINFO) {
    previous.sa_sigaction(number, info, context);
    return;
  }
  signal(number, SIG_DFL);
  if (info->si_code <= 0) /* otherwise the instruction faults again */
    raise(number);
}

/* Returns the new stack, or null if the thread has one or memory is short. */
static void *add_signal_stack(void) {
  stack_t stack;
  if (sigaltstack(0, &stack) || stack.ss_flags != SS_DISABLE)
    return 0;
  void *pages =
      mmap(0, SIGNAL_STACK_SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED)
    return 0;
  sigaltstack(&(stack_t){.ss_sp = pages, .ss_size = SIGNAL_STACK_SIZE}, 0);
  return pages;
}

static void remove_signal_stack(void **pages) {
  if (*pages && sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, 0) == 0)
    munmap(*pages, SIGNAL_STACK_SIZE);
}

extern const char __ehdr_start[] __attribute__((visibility("hidden")));
void __sanitizer_print_stack_trace(void) __attribute__((weak));

void __transver_catch_recursion(void) {
  /* The executable goes in front of a sanitizer, which would only report a stack overflow. */
  const int may_replace =
      __sanitizer_print_stack_trace && getauxval(AT_PHDR) - (uintptr_t)__ehdr_start < 4096;
  if (sigaction(SIGSEGV, 0, &previous) ||
      !(previous.sa_flags & SA_SIGINFO ? may_replace : previous.sa_handler == SIG_DFL))
    return;
  add_signal_stack();
  const struct sigaction own = {.sa_sigaction = on_segmentation_fault,
                                .sa_flags = SA_SIGINFO | SA_ONSTACK};
  sigaction(SIGSEGV, &own, 0);
}

/* A shared library may be unloaded. */
__attribute__((destructor(101))) static void remove_handler(void) {
  struct sigaction now;
  if (sigaction(SIGSEGV, 0, &now) == 0 && now.sa_sigaction == on_segmentation_fault)
    sigaction(SIGSEGV, &previous, 0);
}

struct thread_start {
  void *(*function)(void *), *argument;
};

static void *run_thread(void *data) {
  const struct thread_start start = *(struct thread_start *)data;
  munmap(data, sizeof start);
  /* pthread_exit() and cancellation unwind the stack, and so run the cleanup. */
  void *stack __attribute__((cleanup(remove_signal_stack), unused)) = add_signal_stack();
  return start.function(start.argument);
}

/* Gives each thread a stack for the handler, if the linker has the option --wrap=pthread_create. */
__typeof__(pthread_create) __real_pthread_create __attribute__((weak));
__attribute__((weak, visibility("hidden"))) int
__wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes,
                      void *(*function)(void *), void *argument) {
  struct thread_start *start =
      mmap(0, sizeof *start, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  /* A sanitizer provides the stack itself, and must see the argument. */
  if (start == MAP_FAILED || __sanitizer_print_stack_trace) {
    munmap(start, sizeof *start);
    return __real_pthread_create(thread, attributes, function, argument);
  }
  *start = (struct thread_start){function, argument};
  const int error = __real_pthread_create(thread, attributes, run_thread, start);
  if (error)
    munmap(start, sizeof *start);
  return error;
}
