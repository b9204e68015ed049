/* SPDX-License-Identifier: Apache-2.0 */
/* The prebuilt runtime library: transver_rt.c, and what only transver-cc builds use.
 *
 *   stacks          records and symbolizes call stacks
 *   standard-error  keeps messages out of the program's files
 *   reports         prints and suppresses reports
 *   configurations  runs nondeterministic automata
 *   stack-limit     detects stack overflows
 *   sanitizers      turns the reports of AddressSanitizer into violations
 *   leaks           runs LeakSanitizer at exit
 *   hang-reports    reports infinite loops and recursions
 *
 * This code runs in the middle of arbitrary programs. It preserves errno, and keeps its data away
 * from malloc(), which may be instrumented itself. */
#ifndef TRANSVER_MONITOR_MONITOR_H
#define TRANSVER_MONITOR_MONITOR_H

#include "../replay/transver_rt.h"
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>

extern struct settings {
  int is_brief;
  unsigned origin_frames;
  const char *symbolizer, *analyzer;
  const char *replies; /* the file in which `transver hangs` collects each HangReply */
} settings RESERVED(settings);

/* One recursive lock protects all data. If a signal handler interrupts its holder, the data may be
 * inconsistent and the lock may never be released, so the lock can be abandoned. */
void lock(void) RESERVED(lock);
void unlock(void) RESERVED(unlock);
extern volatile sig_atomic_t is_abandoned RESERVED(is_abandoned);

/* Before glibc 2.34, pthread_atfork() requires libpthread. */
#ifdef __GLIBC__
extern void *__dso_handle __attribute__((visibility("hidden")));
int __register_atfork(void (*)(void), void (*)(void), void (*)(void), void *);
#define pthread_atfork(...) __register_atfork(__VA_ARGS__, __dso_handle)
#endif

/* These return SIZE zeroed bytes. Only the first may be called without the lock. */
void *map_pages(size_t size) RESERVED(map_pages);
void *allocate(size_t size) RESERVED(allocate);
void release(void *block, size_t size) RESERVED(release);
char *copy_text(const char *text, size_t length) RESERVED(copy_text);
/* Returns a copy of TEXT that is the same for equal texts, as reach_error() expects. */
const char *intern(const char *text) RESERVED(intern);

static inline uint64_t mix(uint64_t hash, uint64_t value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15u;
  return hash ^ hash >> 32;
}

#endif
