/* Detects non-termination at run time by finding a process state that recurs.
 *
 * A program instrumented for termination chooses at each loop head whether to save its state. At
 * that call, the memory (snapshot.h), stack, registers and file positions are compared with a
 * snapshot taken at the same location. If they are equal, the execution repeats forever, whatever
 * language features it uses. Each snapshot is kept twice as long as the previous one, so every
 * cycle is eventually found (Brent, 1980).
 *
 * This is valid only if the program's behavior depends on nothing else, such as the time (see
 * `repeats` in automata/library.txt). Compile the including file without optimization, so that it
 * leaves the program's registers unchanged. */
#ifndef TRANSVER_RECURRENCE_H
#define TRANSVER_RECURRENCE_H

#include "snapshot.h"
#include <errno.h>
#include <setjmp.h>

enum { MAX_OPEN = 16, MAX_DIFFERENCES = 8 };

struct call_context {
  const void *place;
  char *frame;
  unsigned long inputs;
  off_t files[MAX_OPEN]; /* file positions, except for stdout and stderr */
  jmp_buf registers;
};

static struct {
  unsigned long iterations, next;
  struct call_context then;
  unsigned difference_count;
  struct difference {
    const char *at;
    char copied;
  } differences[MAX_DIFFERENCES];
  struct memory memory;
} watched;

static int is_as_copied(const struct memory *m) {
  /* The bytes that differed recently probably belong to the loop's counters. */
  for (unsigned i = 0; i < watched.difference_count && i < MAX_DIFFERENCES; i++)
    if (*watched.differences[i].at != watched.differences[i].copied)
      return 0;
  const char *copy = m->copy;
  for (unsigned i = 0; i < m->count; copy += m->regions[i++].size) {
    const char *at = m->regions[i].at;
    if (memcmp(copy, at, m->regions[i].size) == 0)
      continue;
    for (size_t left = m->regions[i].size; left > 1;) {
      const size_t half = left / 2;
      if (memcmp(copy, at, half))
        left = half;
      else
        copy += half, at += half, left -= half;
    }
    watched.differences[watched.difference_count++ % MAX_DIFFERENCES] = (struct difference){at, *copy};
    return 0;
  }
  return 1;
}

static void read_positions(off_t *files) {
  const int error = errno;
  for (int file = 0; file < MAX_OPEN; file++)
    files[file] = file == 1 || file == 2 ? 0 : lseek(file, 0, SEEK_CUR);
  errno = error;
}

/* Returns whether the current state equals the snapshot. PLACE and FRAME identify the call, and
 * INPUTS is the number of nondeterministic values consumed so far. */
static __attribute__((noinline)) int recurs(const void *place, char *frame,
                                            unsigned long inputs) {
  static struct call_context now;
  memset(&now, 0, sizeof now);
  _setjmp(now.registers);
  now.place = place;
  now.frame = frame;
  now.inputs = inputs;
  if (watched.iterations++ < watched.next &&
      (place != watched.then.place || frame != watched.then.frame ||
       inputs != watched.then.inputs || !watched.memory.copy || !is_as_copied(&watched.memory)))
    return 0;
  read_positions(now.files);
  if (watched.iterations <= watched.next)
    return memcmp(&now, &watched.then, sizeof now) == 0;
  watched.difference_count = 0;
  watched.next = 2 * watched.iterations;
  watched.then = now;
  find_memory(&watched.memory, frame);
  if (!copy_memory(&watched.memory))
    watched.next = -1ul, watched.then.place = 0;
  return 0;
}

#endif
