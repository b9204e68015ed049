/* SPDX-License-Identifier: Apache-2.0 */
/* The memory-checking allocator for programs that transver-cc compiles separately.
 *
 * An automaton's set of allocations contains only those that instrumented code made. That suffices
 * for a whole program, but in a separate build, other libraries allocate and free memory
 * unobserved. Instrumented code therefore queries this allocator instead:
 *
 *   cache.h      a cache of bounds, which answers most queries
 *   heap.h       malloc() and related functions, with lookup by address
 *   variables.h  stack and static variables that instrumented code registers
 *   leaks.h      leak detection
 *
 * It is linked only into executables, so a process has one instance. Translation units refer to
 * the `__transver_memory_...` functions weakly (plugin/weave/ghost/Watched.h). Unknown memory is
 * assumed to be valid, so a negative answer is always a real violation. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include "shared/BoundsCache.h"
#include <errno.h>
#include <fcntl.h>
#include <malloc.h>
#include <pthread.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <unwind.h>

#define API __attribute__((visibility("default")))
#define THREAD_LOCAL static __thread __attribute__((tls_model("initial-exec")))

typedef uintptr_t word;

static inline word lesser(word a, word b) { return a < b ? a : b; }
static inline word greater(word a, word b) { return a < b ? b : a; }

/* Returns whether [AT, AT + SIZE) lies within [START, START + LENGTH). */
static inline int is_in(word start, word length, word at, word size) {
  return size <= length && at - start <= length - size;
}

/* Returns whether an access of SIZE bytes at AT through the pointer BASE overflows the object of
 * LENGTH bytes at START. Programs index arrays from 1 through a pointer before the array, which
 * may point into any object. BASE therefore identifies the object only if it is the start of an
 * array. */
static int overflows(word start, word length, word base, word at, word size) {
  return !is_in(start, length, at, size) && (at - start < length || start - at < size ||
                                             (base == start && at > start && length > size));
}

/* Use the system call directly, because the program may define an mmap() that allocates. */
static void *map(size_t size) {
#ifdef SYS_mmap2
  const long number = SYS_mmap2;
#else
  const long number = SYS_mmap;
#endif
  const int error = errno;
  void *at = (void *)syscall(number, 0L, size, (long)(PROT_READ | PROT_WRITE),
                             (long)(MAP_PRIVATE | MAP_ANONYMOUS), -1L, 0L);
  errno = error;
  return at == MAP_FAILED ? 0 : at;
}
static void unmap(word at, size_t size) {
  if (size)
    syscall(SYS_munmap, at, size);
}

/* One spin lock protects all modifications. Queries do not take it. */
static char is_busy;
static int try_lock(void) { return !__atomic_test_and_set(&is_busy, __ATOMIC_ACQUIRE); }
static void lock(void) {
  while (!try_lock())
    syscall(SYS_sched_yield);
}
/* Tries to take the lock a bounded number of times. A signal handler must not wait for it, because
 * it may have interrupted the lock's holder. */
static int try_lock_briefly(void) {
  for (int tries = 0; tries < 1000; tries++, syscall(SYS_sched_yield))
    if (try_lock())
      return 1;
  return 0;
}
static void unlock(void) { __atomic_clear(&is_busy, __ATOMIC_RELEASE); }

/* Defined by transver_rt.c: prints a line where violations are reported. */
__attribute__((weak)) void __transver_tell(const char *line);
static void print_line(const char *line) {
  const int error = errno;
  if (__transver_tell)
    __transver_tell(line);
  else
    dprintf(2, "%s\n", line);
  errno = error;
}

#include "cache.h"
#include "heap.h"
#include "variables.h"

#include "leaks.h"

/* Decides an access that the cache does not know, and tries to enter KEY for the next one. */
static __attribute__((noinline)) int within_uncached(word base, word at, word size, word key) {
  if (!size)
    return 1;
  const struct block *used = slot_at(at);
  if (used && (used->state != LIVE || !is_in(start_of(used), used->size, at, size)))
    return 0;
  const struct block *from = slot_at(base);
  if (from && from->state != UNUSED && overflows(start_of(from), from->size, base, at, size))
    return 0;
  if (used) {
    remember_block(key, used);
    return 1;
  }
#ifdef __x86_64__
  if (at >> 57) /* not a user-space address */
    return 0;
#endif
  if (is_on_stack(at) || is_on_stack(base))
    return within_stack(base, at, size, key);
  remember_static(key);
  return within_statics(base, at, size);
}

/* Like __transver_memory_within(). POINTER is BASE, or the struct whose member BASE is. */
API int __transver_memory_access(word base, word at, word size, word pointer) {
  const word key = lesser(pointer, at);
  return is_cached(key, at, size) || within_uncached(base, at, size, key);
}

/* Implements the set operation WITHIN of the automata language (docs/reference/automata.md):
 * returns whether SIZE bytes at AT may be accessed through the pointer BASE. */
API int __transver_memory_within(word base, word at, word size) {
  return __transver_memory_access(base, at, size, base);
}

/* Implements the automata's set operation HAS: returns whether a live allocation starts at AT. */
API int __transver_memory_has(word at) {
  const struct block *block = slot_at(at);
  if (block ? block->state == LIVE && start_of(block) == at : !is_active_allocator())
    return 1;
  last_rejected = at;
  return 0;
}

__attribute__((constructor(101))) static void begin(void) {
  begin_cache();
  pthread_atfork(lock, unlock, unlock);
  /* Test whether the C library uses this malloc(), which a linker script may hide from it. */
  char *(*volatile copy)(const char *) = strdup;
  char *block = copy("");
  is_hidden = block && !slot_at((word)block);
  free(block);
  if (!is_active_allocator())
    print_line("transver: warning: heap checks are disabled: the program "
               "uses its own allocator");
}
