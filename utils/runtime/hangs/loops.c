/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when the analyzer examines a loop. Nothing here affects whether an error is justified.
 *
 * A young activation keeps its start time in its counter. After some milliseconds it gets an entry
 * in a table, and is examined whenever its CPU time has doubled, with a budget of a few percent of
 * that time. A long cycle needs more. So the analyzer names the memory that decides the branches,
 * and gets a large budget if that memory returns to earlier contents.
 *
 * A loop that mostly sleeps is examined whenever its elapsed time has doubled instead. An event
 * loop may start to spin at any age, so one that has waited is examined again after a fixed CPU
 * time. */
#include "probe.h"
#include <sys/uio.h>
#include <time.h>

enum { RED_ZONE = 128 };

/* The stack while __transver_tick runs. */
struct tick_frame {
  uintptr_t registers[2 * sizeof(void *)];
  uintptr_t head; /* unwinders take it for the return address */
  const char *return_address;
  uintptr_t counter;
  char red_zone[RED_ZONE];
};

__asm__(
    ".pushsection .text.__transver_tick, \"axG\", @progbits, __transver_tick, comdat\n"
    ".globl __transver_tick; .hidden __transver_tick; .type __transver_tick, @function\n"
    "__transver_tick: .cfi_startproc; .cfi_remember_state\n"
#ifdef __x86_64__
    "  .cfi_undefined %rip; push %rax\n"
    "  .irp r, r15,r14,r13,r12,r11,r10,r9,r8,rdi,rsi,rbp,rsp,rbx,rdx,rcx,rax; push %\\r; .endr\n"
    "  mov 136(%rsp), %rax; movslq 2(%rax), %rcx; lea 2(%rax,%rcx), %rax; mov %rax, 128(%rsp)\n"
    "  mov %rsp, %rbx; .cfi_def_cfa %rbx, 280; .cfi_offset %rip, -152; .cfi_offset %rbx, -256\n"
    "  and $-16, %rsp; mov %rbx, %rdi; call __transver_count\n"
    "  mov %rbx, %rsp; .cfi_restore_state; .cfi_undefined %rip\n"
    "  .irp r, rax,rcx,rdx,rbx,rbp,rbp,rsi,rdi,r8,r9,r10,r11; pop %\\r; .endr\n"
    "  add $40, %rsp; ret\n"
#else
    "  .cfi_undefined %eip; push %eax\n"
    "  .irp r, edi,esi,ebp,esp,ebx,edx,ecx,eax; push %\\r; .endr\n"
    "  mov 36(%esp), %eax; add 2(%eax), %eax; add $2, %eax; mov %eax, 32(%esp)\n"
    "  mov %esp, %ebx; .cfi_def_cfa %ebx, 172; .cfi_offset %eip, -140; .cfi_offset %ebx, -160\n"
    "  and $-16, %esp; sub $12, %esp; push %ebx; call __transver_count\n"
    "  mov %ebx, %esp; .cfi_restore_state; .cfi_undefined %eip\n"
    "  .irp r, eax,ecx,edx,ebx; pop %\\r; .endr\n"
    "  add $20, %esp; ret\n"
#endif
    ".cfi_endproc; .size __transver_tick, . - __transver_tick; .popsection");

/* The runtime's bits of a counter: a level, and a time stamp or the index of an activation. A
 * young activation of level N ticks after 2^N iterations. */
enum { STAMP_BITS = 10, STAMP_MASK = (1 << STAMP_BITS) - 1 };
enum { FIRST_LEVEL = 5, LAST_LEVEL = 13, OLD = 14, IGNORED = 15 };

/* Times are in microseconds of the thread's CPU time. */
enum { FIRST_PROBE = 200000, FIRST_TEST_PROBE = 1000, FIRST_WARNING = 700000 };
/* The time until an event loop is examined again, and until a first finding is confirmed. */
enum { WAITING_INTERVAL = 1000000, CONFIRMATION = 300000 };
/* The analyzer emulates about 25 instructions per microsecond. */
enum { MIN_BUDGET = 100000, LARGE_BUDGET = 30000000 };

enum { MAX_ACTIVATIONS = 256 };
static struct activation {
  const struct tick_frame *frame;
  int64_t start, next_age;
  int64_t birth, next_elapsed; /* by the monotonic clock */
  unsigned stamp, interval;
  enum HangVerdict verdict;
  int has_warned;
} activations[MAX_ACTIVATIONS];

static struct {
  const struct tick_frame *owner;
  struct iovec ranges[HangMaxWatched];
  unsigned count, size, misses;
  /* For this many iterations, the first word is compared in each. It is on the stack. */
  int64_t iterations;
  uint64_t elapsed; /* iterations */
  uint8_t contents[HangWatchedBytes];
} watch;

/* Returns the time in units of 1 to 2 ms. A system call would be too slow. */
static unsigned time_stamp(void) { return __builtin_ia32_rdtsc() >> 22; }

static int64_t time_of(clockid_t clock) {
  long time[2] = {0, 0};
  SYSCALL(clock_gettime, clock, time);
  return time[0] * 1000000ll + time[1] / 1000;
}

/* The memory may have been unmapped, so the kernel reads it. */
static int read_watched(uint8_t *contents) {
  const struct iovec into = {contents, watch.size};
  const long self = SYSCALL(gettid);
  return SYSCALL(process_vm_readv, self, &into, 1, watch.ranges, watch.count) == (long)into.iov_len;
}

static void start_watching(const struct tick_frame *frame, const struct HangReply *reply,
                           int64_t age) {
  unsigned size = 0;
  watch.count = reply->WatchedCount;
  for (unsigned i = 0; i < reply->WatchedCount; size += reply->Watched[i++].Size) {
    watch.ranges[i].iov_base = (void *)(uintptr_t)reply->Watched[i].Address;
    watch.ranges[i].iov_len = reply->Watched[i].Size;
  }
  watch.size = size;
  watch.elapsed = watch.misses = 0;
  watch.iterations = age;
  watch.owner = read_watched(watch.contents) ? frame : 0;
}

static int is_as_watched(const uint8_t *bytes, unsigned size) {
  for (unsigned i = 0; i < size; i++)
    if (bytes[i] != watch.contents[i])
      return 0;
  return 1;
}

static int has_returned(const struct tick_frame *frame) {
  const uint8_t *first = __atomic_load_n(&watch.ranges[0].iov_base, __ATOMIC_RELAXED);
  if ((uintptr_t)first - (uintptr_t)frame >= 4096)
    watch.iterations = 0;
  else if (--watch.iterations, !is_as_watched(first, watch.ranges[0].iov_len))
    return 0;
  watch.iterations -= 200; /* the cost of the system calls */
  static uint8_t now[HangWatchedBytes]; /* the stack may be that of a small coroutine */
  if (!read_watched(now)) {
    watch.owner = 0;
    return 0;
  }
  return is_as_watched(now, watch.size);
}

static void examine(struct tick_frame *frame, struct activation *loop, int64_t age, int64_t budget,
                    uint64_t period) {
  struct probe *probe = __transver_new_probe();
  if (!probe)
    return;
  struct HangRequest *request = &probe->request;
  __transver_save_extended_state(request->ExtendedState);
  for (unsigned i = 0; i < 2 * sizeof(void *); i++)
    request->Registers[i] = frame->registers[i];
  request->Registers[4] = (uintptr_t)(frame + 1);
  request->PC = frame->head;
  request->Loop = (uintptr_t)frame->return_address + 2;
  request->SavedRegisters = (uintptr_t)frame;
  request->Budget = budget;
  request->MaxPeriod = period;
  request->MayWarn = age >= FIRST_WARNING && loop->verdict != HangProgress &&
                     loop->verdict != HangWaiting && !loop->has_warned;
  __transver_run_probe(probe);

  struct HangReply *reply = &probe->reply;
  reply->Age = age;
  loop->verdict = reply->Verdict;
  if (watch.owner == frame)
    watch.owner = 0;
  if (reply->Verdict != HangUnavailable) {
    const int warns = reply->Verdict == HangNoProgress && request->MayWarn;
    loop->has_warned |= warns;
    if (reply->WatchedCount && !period)
      start_watching(frame, reply, age);
    if (reply->Verdict == HangInfinite)
      __transver_deliver(reply);
    else if (warns ||
             request->DescribesProgress) /* the program must survive, even on a small stack */
      __transver_deliver_on(reply, probe->stacks + 2);
  }
  SYSCALL(munmap, probe, sizeof *probe);
}

static void examine_recurrence(struct tick_frame *frame, struct activation *loop) {
  /* The attempt may take a second, so one that fails is not repeated soon. */
  static int64_t not_before;
  const int64_t now = time_of(CLOCK_PROCESS_CPUTIME_ID),
                age = time_of(CLOCK_THREAD_CPUTIME_ID) - loop->start;
  watch.owner = 0;
  if (now < not_before)
    return;
  examine(frame, loop, age, LARGE_BUDGET + 16 * age, watch.elapsed);
  not_before = now + 8 * (age + 1000000);
}

static void examine_if_due(struct tick_frame *frame, struct activation *loop) {
  const struct HangSettings *settings = &__transver_hang_settings;
  const int64_t age = time_of(CLOCK_THREAD_CPUTIME_ID) - loop->start;
  if (age < 0) /* fork() has reset the clock */
    loop->start += age;
  const int64_t now = time_of(CLOCK_MONOTONIC), elapsed = now - loop->birth;
  const int is_asleep = elapsed >= loop->next_elapsed && age < elapsed / 8;
  if (age < loop->next_age && !is_asleep)
    return;
  const enum HangVerdict before = loop->verdict;
  examine(frame, loop, is_asleep ? elapsed : age,
          settings->is_test || settings->describes_progress ? 5 * MIN_BUDGET + 4 * age
                                                            : MIN_BUDGET + age / 2,
          0);
  if (is_asleep) {
    loop->next_elapsed = 2 * elapsed;
    return;
  }
  /* Examinations may take one percent of the time. */
  const int64_t affordable = 100 * (time_of(CLOCK_MONOTONIC) - now),
                interval = affordable > WAITING_INTERVAL ? affordable : WAITING_INTERVAL;
  loop->next_age = age < FIRST_PROBE / 2 ? FIRST_PROBE / 2
                   : age < FIRST_WARNING ? FIRST_WARNING
                   : before == HangWaiting && loop->verdict == HangNoProgress && !loop->has_warned
                       ? age + CONFIRMATION
                   : loop->verdict == HangWaiting && interval < age ? age + interval
                                                                    : 2 * age;
}

static uint32_t make_counter(unsigned iterations, unsigned level, unsigned stamp) {
  return (iterations - 1) * HangCounterStep | level << STAMP_BITS | (stamp & STAMP_MASK);
}

static uint32_t count_old(struct tick_frame *frame, unsigned index, const struct HangLoop *source) {
  struct activation *loop = &activations[index % MAX_ACTIVATIONS];
  /* The entry may have been reused. All tail calls of a thread share a counter, which never starts
   * anew by itself, and the functions of a cycle have frames of different sizes. */
  if (!source->Last ? (uintptr_t)frame - (uintptr_t)loop->frame + 512 > 1024 ||
                          loop->next_age > 3 * FIRST_WARNING
                    : loop->frame != frame)
    return 0;
  if (watch.owner == frame && has_returned(frame))
    examine_recurrence(frame, loop);
  /* The counter of an inner loop holds the time, so a short cycle needs recent contents. */
  if (watch.owner == frame && ++watch.misses <= 64 && !(watch.misses & (watch.misses - 1)))
    read_watched(watch.contents);
  const int is_watching = watch.owner == frame && watch.iterations > 0;
  if (loop->verdict != HangInfinite && (!is_watching || watch.iterations % 16 == 0)) {
    /* Intervals are powers of two, like the period of a counter that wraps around. */
    const unsigned elapsed = time_stamp() - loop->stamp;
    if (elapsed > 16)
      loop->interval = loop->interval > 16 ? loop->interval / 16 : 1;
    else if (elapsed < 2 && !is_watching && loop->interval < (source->MaySleep ? 64 : 1 << 16))
      loop->interval *= 2;
    if (elapsed >= 2) {
      examine_if_due(frame, loop);
      loop->stamp = time_stamp();
    }
  }
  if (loop->verdict == HangInfinite)
    return make_counter(1, IGNORED, 0);
  const unsigned interval = watch.owner == frame && watch.iterations > 0 ? 1 : loop->interval;
  if (watch.owner == frame)
    watch.elapsed += interval;
  return make_counter(interval, OLD, index);
}

static uint32_t next_counter(struct tick_frame *frame) {
  const struct HangSettings *settings = &__transver_hang_settings;
  const struct HangLoop *loop = (const struct HangLoop *)(frame->return_address + 2);
  const unsigned level = frame->counter >> STAMP_BITS & 15, stamp = frame->counter & STAMP_MASK;
  if (level == IGNORED || (loop->IsBounded && !settings->describes_progress))
    return make_counter(1 << 18, IGNORED, 0);
  if (level == 0 || settings->is_paused)
    return make_counter(settings->is_paused ? 256
                        : loop->MaySleep    ? 1
                                            : 1 << FIRST_LEVEL,
                        FIRST_LEVEL, time_stamp());
  if (level == OLD)
    return count_old(frame, stamp, loop);
  const unsigned elapsed = (time_stamp() - stamp) & STAMP_MASK;
  if (elapsed < (settings->is_test ? 2 : 8)) {
    const unsigned next = level < LAST_LEVEL ? level + 2 : level;
    return make_counter(1 << (loop->MaySleep ? next - FIRST_LEVEL : next), next, stamp);
  }
  static unsigned used;
  const unsigned index = __atomic_fetch_add(&used, 1, __ATOMIC_RELAXED) % MAX_ACTIVATIONS;
  struct activation *entry = &activations[index];
  entry->frame = frame;
  entry->start = time_of(CLOCK_THREAD_CPUTIME_ID);
  entry->next_age = settings->is_test ? FIRST_TEST_PROBE : FIRST_PROBE;
  entry->birth = time_of(CLOCK_MONOTONIC);
  entry->next_elapsed = FIRST_WARNING;
  entry->stamp = time_stamp();
  entry->interval = 1;
  entry->verdict = HangUndecided;
  entry->has_warned = 0;
  if (watch.owner == frame)
    watch.owner = 0;
  /* The next iteration may be seconds away. */
  if (loop->MaySleep && elapsed > 128) {
    entry->birth -= FIRST_WARNING;
    examine_if_due(frame, entry);
  }
  return make_counter(1, OLD, index);
}

__attribute__((visibility("hidden"), used)) void __transver_count(struct tick_frame *frame) {
  frame->counter = next_counter(frame);
}
