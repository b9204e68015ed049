/* SPDX-License-Identifier: Apache-2.0 */
/* Persistent mode: many executions in libFuzzer's process, each from the same initial memory.
 *
 * Forking dominates the time of a short execution. Instead, the writable memory (snapshot.h) is
 * saved before the first execution and restored after each one. An execution ends with a long jump
 * back to the harness. libFuzzer keeps no state in the C library between executions, apart from its
 * allocations (fuzzer-heap.h, sanitizer-heap.h).
 *
 * Other state (threads, mappings, stale stack contents) is not restored. It rarely matters, but a
 * violation found in this mode must be confirmed in a new process. */
#ifndef TRANSVER_PERSISTENT_H
#define TRANSVER_PERSISTENT_H

#include "snapshot.h"
#include <dlfcn.h>
#include <setjmp.h>

static struct memory before_runs;
static char *heap_end;

/* Takes the snapshot that restore_snapshot() restores. Returns 0 if the memory is too large. */
static int save_snapshot(void) {
#ifdef TRANSVER_ASAN
  /* The sanitizer's memcpy() rejects the red zones between variables. */
  if (!(copy_region = dlsym(RTLD_NEXT, "memmove")))
    return 0;
#endif
  mallopt(M_MMAP_MAX, 0); /* keep large allocations in the brk heap */
  free(calloc(1, 1));
  find_memory(&before_runs);
  heap_end = sbrk(0);
  return copy_memory(&before_runs);
}
static void restore_snapshot(void) {
  char *copy = before_runs.copy;
  for (unsigned i = 0; i < before_runs.count; copy += before_runs.regions[i++].size)
    copy_region(before_runs.regions[i].at, copy, before_runs.regions[i].size);
  brk(heap_end);
}

#endif
