/* SPDX-License-Identifier: Apache-2.0 */
/* See probe.h. A helper process shares the program's memory, and ends without a signal. It starts
 * the analyzer in its directory of /proc, and passes the analyzer's queries to the examined thread.
 *
 * Neither process holds a copy of the program's descriptors, since close() in another thread would
 * then leave a lock, a port or an epoll registration behind. */
#include "probe.h"
#include <cpuid.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/close_range.h>
#include <linux/futex.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>

struct HangSettings __transver_hang_settings;
#pragma weak __transver_on_hang

/* Defined by instrumented code. */
extern const char __transver_analyzer[] __attribute__((weak, visibility("hidden")));

/* Calls FUNCTION(PROBE) in a new process on STACK, and returns its ID. */
long __transver_clone(long flags, void *stack, void (*function)(struct probe *),
                      struct probe *probe) __attribute__((visibility("hidden")));

__asm__(".pushsection .text\n"
        ".globl __transver_syscall, __transver_clone, __transver_deliver_on\n"
        ".hidden __transver_syscall, __transver_clone, __transver_deliver_on\n"
#ifdef __x86_64__
        /* A signal that was blocked during a probe arrives here, and its handler may unwind. */
        "__transver_syscall: .cfi_startproc\n"
        "  mov %rdi, %rax; mov %rsi, %rdi; mov %rdx, %rsi; mov %rcx, %rdx\n"
        "  mov %r8, %r10; mov %r9, %r8; mov 8(%rsp), %r9; syscall; ret; .cfi_endproc\n"
        "__transver_clone:\n"
        "  mov %rcx, %r9; and $-16, %rsi; mov $56, %eax; syscall; test %eax, %eax; jz 1f; ret\n"
        "1: mov %r9, %rdi; call *%rdx; xor %edi, %edi; mov $60, %eax; syscall\n"
        "__transver_deliver_on: .cfi_startproc\n"
        "  push %rbp; mov %rsp, %rbp; .cfi_def_cfa %rbp, 16; .cfi_offset %rbp, -16\n"
        "  and $-16, %rsi; mov %rsi, %rsp; call __transver_deliver; leave; ret; .cfi_endproc\n"
#else
        "__transver_syscall:\n"
        "  push %ebx; push %esi; push %edi; push %ebp\n"
        "  mov 20(%esp), %eax; mov 24(%esp), %ebx; mov 28(%esp), %ecx; mov 32(%esp), %edx\n"
        "  mov 36(%esp), %esi; mov 40(%esp), %edi; mov 44(%esp), %ebp; int $128\n"
        "  pop %ebp; pop %edi; pop %esi; pop %ebx; ret\n"
        "__transver_clone:\n"
        "  push %ebx; mov 8(%esp), %ebx; mov 12(%esp), %ecx; mov 16(%esp), %edx\n"
        "  and $-16, %ecx; sub $16, %ecx; mov 20(%esp), %eax; mov %eax, (%ecx)\n"
        "  mov $120, %eax; int $128; test %eax, %eax; jz 1f; pop %ebx; ret\n"
        "1: call *%edx; xor %ebx, %ebx; mov $1, %eax; int $128\n"
        "__transver_deliver_on: jmp __transver_deliver\n" /* only tests run in this mode */
#endif
        ".popsection");

/* x87, SSE, AVX and AVX-512, which take less than 3 KB. */
enum { SAVED_COMPONENTS = 0xe7 };

static int has_xsave(void) {
  unsigned a, b, c = 0, d;
  __cpuid(1, a, b, c, d);
  return c & bit_OSXSAVE;
}

void __transver_save_extended_state(void *area) {
  if (has_xsave())
    __asm__ volatile("xsave (%0)" : : "r"(area), "a"(SAVED_COMPONENTS), "d"(0) : "memory");
  else
    __asm__ volatile("fxsave (%0)" : : "r"(area) : "memory");
}

void __transver_deliver(const struct HangReply *reply) {
  volatile char area[3072] __attribute__((aligned(64)));
  for (unsigned i = 0; i < sizeof area; i++)
    area[i] = 0;
  __transver_save_extended_state((void *)area);
  const int error = errno;
  __transver_on_hang(reply);
  errno = error;
  if (has_xsave())
    __asm__ volatile("xrstor (%0)" : : "r"(area), "a"(SAVED_COMPONENTS), "d"(0) : "memory");
  else
    __asm__ volatile("fxrstor (%0)" : : "r"(area) : "memory");
}

static void report_unavailable(const char *reason) {
  static struct HangReply reply;
  if (__atomic_exchange_n(&reply.Verdict, HangUnavailable, __ATOMIC_RELAXED))
    return;
  for (volatile char *to = reply.Message; (*to++ = *reason++);)
    ;
  static char stack[1 << 16]; /* that of the program may be small */
  __transver_deliver_on(&reply, stack + sizeof stack);
}

struct probe *__transver_new_probe(void) {
#ifndef SYS_mmap2
#define SYS_mmap2 SYS_mmap
#endif
  if (!&__transver_on_hang)
    return 0;
  const unsigned long pages = SYSCALL(mmap2, 0, sizeof(struct probe), PROT_READ | PROT_WRITE,
                                      MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages <= -4096ul)
    return (struct probe *)pages;
  report_unavailable("there is not enough memory");
  return 0;
}

static void execute_analyzer(struct probe *probe) {
  const char *path = __transver_hang_settings.analyzer ?: __transver_analyzer;
  char input[9];
  for (unsigned i = 0; i < 8; i++)
    input[i] = "0123456789abcdef"[probe->to_analyzer[0] >> (28 - 4 * i) & 15];
  input[8] = 0;
  const char *arguments[] = {path, input, 0};
  SYSCALL(close, probe->to_analyzer[1]);
  SYSCALL(close, probe->from_analyzer[0]);
  SYSCALL(execve, path, arguments, arguments + 2);
}

static int receive(const struct probe *probe, void *into, unsigned long size) {
  for (long count; size && (count = SYSCALL(read, probe->from_analyzer[0], into, size)) > 0;)
    into = (char *)into + count, size -= count;
  return !size;
}

static void pass_turn(struct probe *probe, enum turn turn) {
  __atomic_store_n(&probe->turn, turn, __ATOMIC_RELEASE);
  SYSCALL(futex, &probe->turn, FUTEX_WAKE_PRIVATE, 1);
}

/* Returns false if the turn has not passed soon. The other side may have been killed. */
static int await_end_of(struct probe *probe, enum turn turn) {
  const long timeout[2] = {0, 50000000};
  SYSCALL(futex, &probe->turn, FUTEX_WAIT_PRIVATE, turn, timeout);
  return __atomic_load_n(&probe->turn, __ATOMIC_ACQUIRE) != (int)turn;
}

static void relay_queries(struct probe *probe) {
  const long program = SYSCALL(getppid);
  struct HangQuery *query = &probe->query;
  while (receive(probe, query, sizeof *query) && query->Number != HangReplies &&
         query->Size <= HangMaxQueryData && receive(probe, probe->data, query->Size)) {
    for (pass_turn(probe, THREAD); !await_end_of(probe, THREAD);)
      if (SYSCALL(getppid) != program)
        return;
    SYSCALL(write, probe->to_analyzer[1], query, sizeof *query + query->Size);
  }
  if (query->Number != HangReplies || !receive(probe, &probe->reply, sizeof probe->reply))
    probe->reply.Verdict = HangUnavailable;
}

static void consult_analyzer(struct probe *probe) {
  struct HangRequest *request = &probe->request;
  if (SYSCALL(chdir, "/proc/self") < 0)
    return;
  /* The analyzer's standard streams lead nowhere. */
  for (int count = 0; count < 3; count++)
    SYSCALL(open, "/dev/null", O_RDWR);
  if (SYSCALL(pipe, probe->to_analyzer) < 0 || SYSCALL(pipe, probe->from_analyzer) < 0)
    return;
  request->Memory = SYSCALL(open, "mem", O_RDONLY | O_LARGEFILE);
  request->Maps = SYSCALL(open, "maps", O_RDONLY);
  request->Output = probe->from_analyzer[1];
  request->QueryData = (uintptr_t)probe->data;
  SYSCALL(readlink, "exe", request->Executable, sizeof request->Executable - 1);
  const long analyzer =
      __transver_clone(CLONE_VM | CLONE_VFORK, probe->stacks + 2, execute_analyzer, probe);
  SYSCALL(close, probe->to_analyzer[0]);
  SYSCALL(close, probe->from_analyzer[1]);
  SYSCALL(write, probe->to_analyzer[1], request, sizeof *request);
  relay_queries(probe);
  SYSCALL(close, probe->to_analyzer[1]);
  if (analyzer > 0)
    SYSCALL(wait4, analyzer, 0, __WALL);
}

static void run_helper(struct probe *probe) {
  if (!probe->shares_files || SYSCALL(close_range, 0, ~0u, CLOSE_RANGE_UNSHARE) == 0)
    consult_analyzer(probe);
  pass_turn(probe, NOBODY);
}

static void answer_query(struct probe *probe) {
  const uint64_t *given = probe->query.Arguments;
  const struct iovec from = {(void *)(uintptr_t)given[0], probe->query.Size},
                     into = {probe->data, from.iov_len};
  const long self = SYSCALL(gettid);
  probe->query.Number = probe->query.Number == HangReadsMemory
                            ? SYSCALL(process_vm_readv, self, &into, 1, &from, 1)
                            : __transver_syscall(probe->query.Number, given[0], given[1], given[2],
                                                 given[3], given[4], 0);
}

static void serve_helper(struct probe *probe) {
  /* Before Linux 5.9, the helper has to start with a copy of the descriptors. */
  probe->shares_files = SYSCALL(close_range, ~0u, ~0u) == 0;
  const long helper = __transver_clone(CLONE_VM | (probe->shares_files ? CLONE_FILES : 0),
                                       probe->stacks + 1, run_helper, probe);
  if (helper < 0)
    return;
  for (;;) {
    if (!await_end_of(probe, HELPER)) {
      if (SYSCALL(wait4, helper, 0, __WALL | WNOHANG))
        return;
    } else if (probe->turn == NOBODY) {
      break;
    } else {
      answer_query(probe);
      pass_turn(probe, HELPER);
    }
  }
  SYSCALL(wait4, helper, 0, __WALL);
}

static void describe_signals(struct HangRequest *request) {
  for (int number = 1; number <= 64; number++) {
    unsigned long action[5];
    if (SYSCALL(rt_sigaction, number, 0, action, 8) == 0)
      request->Handlers[number] = action[0];
  }
  for (int which = ITIMER_REAL; which <= ITIMER_PROF; which++) {
    long timer[4];
    static const char signals[] = {SIGALRM, SIGVTALRM, SIGPROF};
    if (SYSCALL(getitimer, which, timer) == 0 && (timer[2] || timer[3]))
      request->Expected |= 1 << (signals[which] - 1);
  }
  /* In a test, the limit is that of the sandbox. */
  uint64_t limit[2];
  if (!request->IsTest && SYSCALL(prlimit64, 0, RLIMIT_CPU, 0, limit) == 0 && limit[0] < limit[1])
    request->Expected |= 1 << (SIGXCPU - 1);
}

void __transver_run_probe(struct probe *probe) {
  uintptr_t thread_pointer;
#ifdef __x86_64__
  __asm__("mov %%fs:0, %0" : "=r"(thread_pointer));
#else
  __asm__("mov %%gs:0, %0" : "=r"(thread_pointer));
#endif
  probe->request.ThreadPointer = thread_pointer;
  probe->request.WordSize = sizeof(void *);
  probe->request.DescribesProgress = __transver_hang_settings.describes_progress;
  probe->request.IsTest = __transver_hang_settings.is_test;
  uint64_t all = -1, blocked;
  SYSCALL(rt_sigprocmask, SIG_SETMASK, &all, &blocked, sizeof all);
  describe_signals(&probe->request);
  /* A timer may have expired just now. */
  if (SYSCALL(rt_sigpending, &all, sizeof all) == 0)
    probe->request.Expected |= all;
  probe->reply.Verdict = HangUnavailable;
  serve_helper(probe);
  SYSCALL(rt_sigprocmask, SIG_SETMASK, &blocked, 0, sizeof blocked);
  if (probe->reply.Verdict == HangUnavailable)
    report_unavailable("transver-hang-analyzer is missing, has no access to /proc, or has run out "
                       "of memory");
}
