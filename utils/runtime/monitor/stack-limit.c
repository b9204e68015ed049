/* SPDX-License-Identifier: Apache-2.0 */
/* Implements STACK_LIMIT(). An automaton counts only the variables of each frame, so the real
 * stack usually overflows first. A signal handler reports that. */
#include "reports.h"
#include <link.h>
#include <sys/auxv.h>
#include <sys/mman.h>

#pragma weak pthread_key_create
#pragma weak pthread_setspecific

enum { SIGNAL_STACK_SIZE = 1 << 18 };

static __thread struct {
  uintptr_t outermost, latest; /* frame addresses */
  const char *where; /* the function that was entered last */
} thread_stack;

static void on_segmentation_fault(int number, siginfo_t *info, void *context) {
  enum { SLACK = 4096 };
  const mcontext_t *registers = &((ucontext_t *)context)->uc_mcontext;
#if defined(__x86_64__)
  const uintptr_t top = registers->gregs[REG_RSP], code = registers->gregs[REG_RIP];
#elif defined(__aarch64__)
  const uintptr_t top = registers->sp, code = registers->pc;
#else
  const uintptr_t top = thread_stack.latest - SLACK, code = (uintptr_t)__builtin_return_address(0);
  (void)registers;
#endif
  const uintptr_t address = (uintptr_t)info->si_addr;
  if (info->si_code > 0 && address + SLACK > top && address < thread_stack.latest) {
    struct finding finding = {0, "the stack overflows", "", 0, 0, 1};
    raise_violation((struct violation){thread_stack.where, (void *)code, &finding, 0, 0});
  }
  raise(number); /* SA_RESETHAND has restored the default action */
}

static void free_signal_stack(void *pages) {
  if (sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, 0) == 0)
    munmap(pages, SIGNAL_STACK_SIZE);
}

/* Leaves the program's own handler and signal stack in place. */
static void catch_stack_overflow(void) {
  static int is_installed, has_key;
  static pthread_key_t key;
  const int error = errno;
  lock();
  if (!is_installed) {
    struct sigaction old, own = {.sa_sigaction = on_segmentation_fault,
                                 .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_RESETHAND};
    is_installed = 1;
    if (sigaction(SIGSEGV, 0, &old) == 0 && old.sa_handler == SIG_DFL)
      sigaction(SIGSEGV, &own, 0);
    has_key = pthread_key_create && pthread_setspecific &&
              pthread_key_create(&key, free_signal_stack) == 0;
  }
  unlock();
  stack_t stack;
  if (sigaltstack(0, &stack) == 0 && stack.ss_flags == SS_DISABLE) {
    stack = (stack_t){.ss_sp = map_pages(SIGNAL_STACK_SIZE), .ss_size = SIGNAL_STACK_SIZE};
    sigaltstack(&stack, 0);
    if (has_key)
      pthread_setspecific(key, stack.ss_sp);
  }
  errno = error;
}

/* Returns whether this thread uses more than LIMIT bytes of stack. FRAME is the caller's frame. */
API int __transver_stack_exceeds(unsigned long limit, void *frame, const char *where) {
  const int is_first = !thread_stack.where;
  thread_stack.where = where;
  thread_stack.latest = (uintptr_t)frame;
  if (thread_stack.latest > thread_stack.outermost)
    thread_stack.outermost = thread_stack.latest;
  /* A shared library could be unloaded while its handler is installed. */
  if (is_first &&
      getauxval(AT_PHDR) == (uintptr_t)__ehdr_start + ((const ElfW(Ehdr) *)__ehdr_start)->e_phoff)
    catch_stack_overflow();
  return thread_stack.outermost - (uintptr_t)__builtin_frame_address(0) > limit;
}
