/* SPDX-License-Identifier: Apache-2.0 */
/* Separates the program's allocations from libFuzzer's, so that only the former are undone after an
 * execution (core/reset.h). */
#ifndef TRANSVER_FUZZ_HEAP_H
#define TRANSVER_FUZZ_HEAP_H

#include "../../common/linkage.h"

struct heap {
  int (*separate)(void); /* Returns 0 if that is impossible. */
  void (*reset)(void); /* May be null. */
};

/* The program gets the C library's heap, which is copied back. libFuzzer gets a simple arena. This
 * fails if the program has its own allocator. */
extern const struct heap tv_arena_heap RESERVED(arena_heap);

/* A sanitizer's heap cannot be copied, so what an execution has allocated is freed. This fails if
 * the program's variables point to blocks that constructors have allocated. */
extern const struct heap tv_sanitizer_heap RESERVED(sanitizer_heap);

#endif
