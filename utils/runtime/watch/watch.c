/* The memory of a program that is compiled unit by unit (`transver-cc`).
 *
 * An automaton's set of blocks has what woven code was seen to allocate. That is all there is when
 * the whole program is one text. In a build it is not: the C library and other libraries hand out
 * blocks and free them, unseen. So here the allocator itself is asked, and this is that allocator:
 *
 *   heap.h       malloc and its kin; of any address they know the block at once
 *   variables.h  the variables that units tell of, on the stack and static ones
 *   lost.h       the search for blocks that nothing leads to
 *
 * It goes into programs only, never into a shared library, so there is one in a process. Units refer
 * to the functions `__transver_memory_...` weakly (plugin/weave/Watched.h). What is not known is
 * taken to be right: an answer "no" is a violation.
 */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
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
#include <sys/syscall.h>
#include <unistd.h>
#include <unwind.h>

#define API __attribute__((visibility("default")))
#define OF_THREAD static __thread __attribute__((tls_model("initial-exec")))

typedef uintptr_t word;

/* Whether the SIZE bytes at AT are among the LENGTH at START. */
static inline int is_in(word start, word length, word at, word size) {
  return size <= length && at - start <= length - size;
}

/* Whether SIZE bytes at AT, reached by the pointer BASE, are meant to be in the object of LENGTH bytes at START, and are
 * not. Programs count arrays from 1 by a pointer before them, which C does not allow, and which may lead into anything:
 * so of a pointer only the beginning of an array is believed. */
static int has_left(word start, word length, word base, word at, word size) {
  return !is_in(start, length, at, size) &&
         (at - start < length || start - at < size ||
          (base == start && at > start && length > size));
}

/* The system is asked directly: a program may have an mmap() of its own, which allocates. */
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

/* One lock for all that changes. Who only asks takes none. */
static char is_busy;
static int try_lock(void) {
  return !__atomic_test_and_set(&is_busy, __ATOMIC_ACQUIRE);
}
static void lock(void) {
  while (!try_lock())
    syscall(SYS_sched_yield);
}
/* For what a signal's handler may do while its own thread has the lock. */
static int lock_soon(void) {
  for (int tries = 0; tries < 1000; tries++, syscall(SYS_sched_yield))
    if (try_lock())
      return 1;
  return 0;
}
static void unlock(void) { __atomic_clear(&is_busy, __ATOMIC_RELEASE); }

/* Of transver_rt.c; a line for the user, wherever violations go. */
__attribute__((weak)) void __transver_tell(const char *line);
static void tell(const char *line) {
  const int error = errno;
  if (__transver_tell)
    __transver_tell(line);
  else
    dprintf(2, "%s\n", line);
  errno = error;
}

#include "heap.h"
#include "variables.h"

#include "lost.h"

/* All but the common case of an access to the block that its pointer leads into; USED is the slot around AT. */
static __attribute__((noinline)) int within_other(word base, word at, word size, const struct block *used) {
  if (!size)
    return 1;
  if (used && (used->state != LIVE || !is_in(start_of(used), used->size, at, size)))
    return 0;
  const struct block *from = slot_at(base);
  if (from && from->state != UNUSED && has_left(start_of(from), from->size, base, at, size))
    return 0;
  if (used)
    return 1;
#ifdef __x86_64__
  if (at >> 57) /* no program has such an address */
    return 0;
#endif
  return is_on_stack(at) || is_on_stack(base) ? within_stack(base, at, size)
                                              : within_statics(base, at, size);
}

/* WITHIN of docs/automata.md: whether SIZE bytes at AT may be reached by the pointer BASE. */
API int __transver_memory_within(word base, word at, word size) {
  const struct block *used = slot_at(at);
  if (__builtin_expect(used && used->state == LIVE, 1)) {
    const word offset = at - start_of(used);
    if (__builtin_expect(offset < used->size && size <= used->size - offset && base - start_of(used) <= used->size, 1))
      return 1;
  }
  return within_other(base, at, size, used);
}

/* HAS: whether a block begins at AT. */
API int __transver_memory_has(word at) {
  const struct block *block = slot_at(at);
  if (block ? block->state == LIVE && start_of(block) == at : !is_in_charge())
    return 1;
  told_of = at;
  return 0;
}

__attribute__((constructor(101))) static void begin(void) {
  pthread_atfork(lock, unlock, unlock);
  /* A linker's script may hide our malloc() from the C library. */
  char *(*volatile copy)(const char *) = strdup;
  char *block = copy("");
  is_hidden = block && !slot_at((word)block);
  free(block);
  if (!is_in_charge())
    tell("transver: warning: blocks of the heap are not watched: the program "
         "has another allocator");
}
