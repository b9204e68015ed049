/* SPDX-License-Identifier: Apache-2.0 */
/* The prebuilt runtime library: transver_rt.c, and what only transver-cc builds use.
 *
 *   stacks.h          records and symbolizes call stacks
 *   standard-error.h  keeps messages out of the program's files
 *   reports.h         prints and suppresses reports
 *   configurations.h  runs nondeterministic automata
 *   stack-limit.h     detects stack overflows
 *   sanitizers.h      turns the reports of AddressSanitizer into violations
 *   leaks.h           runs LeakSanitizer at exit
 *   hang-reports.h    reports infinite loops and recursions
 *
 * This code runs in the middle of arbitrary programs. It preserves errno, and keeps its data away
 * from malloc(), which may be instrumented itself. */

/* A shared library must not export a name that a program might define, and the tests of some
 * packages check that. One hidden declaration hides reach_error in everything that is linked with
 * it. Libraries reach the program's reach_error through __transver_violation instead. */
extern void reach_error(void) __attribute__((visibility("hidden")));

#define TRANSVER_MONITOR
static int set_monitor_option(const char *name, const char *value);
static int print_monitor_report(void);
static void print_error_line(const char *line);
#include "../replay/transver_rt.c"

#include <link.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unwind.h>

static struct {
  int is_brief;
  unsigned origin_frames;
  const char *symbolizer, *analyzer;
  const char *replies; /* the file in which `transver hangs` collects each HangReply */
} settings = {.origin_frames = 8};

/* One recursive lock protects all data. If a signal handler interrupts its holder, the data may be
 * inconsistent and the lock may never be released, so the lock can be abandoned. */
static char is_locked;
static volatile sig_atomic_t is_abandoned;
static __thread unsigned lock_depth;
static void lock(void) {
  if (lock_depth++ == 0)
    while (__atomic_test_and_set(&is_locked, __ATOMIC_ACQUIRE) && !is_abandoned)
      syscall(SYS_sched_yield);
}
static void unlock(void) {
  if (--lock_depth == 0)
    __atomic_clear(&is_locked, __ATOMIC_RELEASE);
}

/* Before glibc 2.34, pthread_atfork() requires libpthread. */
#ifdef __GLIBC__
extern void *__dso_handle __attribute__((visibility("hidden")));
int __register_atfork(void (*)(void), void (*)(void), void (*)(void), void *);
#define pthread_atfork(...) __register_atfork(__VA_ARGS__, __dso_handle)
#endif
__attribute__((constructor(101))) static void lock_across_fork(void) {
  pthread_atfork(lock, unlock, unlock);
}

static void *map_pages(size_t size) {
  void *pages = mmap(0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED) {
    __transver_tell("transver: error: the monitor is out of memory");
    abort();
  }
  return pages;
}

/* Free lists for each power of two. */
static void *free_blocks[64];
static unsigned size_class(size_t size) { return 64 - __builtin_clzll((size - 1) | 15); }

/* Returns SIZE zeroed bytes. */
static void *allocate(size_t size) {
  enum { CHUNK = 1 << 16 };
  static char *unused;
  static size_t room;
  void **list = &free_blocks[size_class(size)], **block = *list;
  if (block) {
    *list = *block;
    return memset(block, 0, size);
  }
  size = (size_t)1 << size_class(size);
  if (size > room)
    unused = map_pages(room = size > CHUNK ? size : CHUNK);
  return unused + (room -= size);
}
static void release(void *block, size_t size) {
  *(void **)block = free_blocks[size_class(size)];
  free_blocks[size_class(size)] = block;
}
static char *copy_text(const char *text, size_t length) {
  return memcpy(allocate(length + 1), text, length);
}

static uint64_t mix(uint64_t hash, uint64_t value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15u;
  return hash ^ hash >> 32;
}

#include "stacks.h"
#include "standard-error.h"

#include "reports.h"

#include "configurations.h"
#include "hang-reports.h"
#include "sanitizers.h"
#include "stack-limit.h"

#include "leaks.h"

/* Applies an entry of TRANSVER_OPTIONS. Returns 0 if NAME is unknown. */
static int set_monitor_option(const char *name, const char *value) {
  if (strcmp(name, "suppressions") == 0) {
    read_suppressions(value);
  } else if (strcmp(name, "brief") == 0) {
    settings.is_brief = strcmp(value, "0") != 0;
  } else if (strcmp(name, "symbolizer") == 0) {
    settings.symbolizer = copy_text(value, strlen(value));
  } else if (strcmp(name, "analyzer") == 0) {
    settings.analyzer = copy_text(value, strlen(value));
  } else if (strcmp(name, "replies") == 0) {
    settings.replies = copy_text(value, strlen(value));
  } else if (strcmp(name, "origin_frames") == 0) {
    char *end;
    const unsigned long count = strtoul(value, &end, 10);
    if (end == value || *end)
      option_error("invalid number", value);
    settings.origin_frames = count < MAX_FRAMES ? count : MAX_FRAMES;
  } else {
    return 0;
  }
  return 1;
}
