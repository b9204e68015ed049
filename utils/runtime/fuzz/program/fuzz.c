/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the fuzzer that is compiled for each program (program.h), with its data model. The
 * program's main() is renamed to transver_fuzzed_main. The driver defines these macros:
 *
 *   TRANSVER_MEMBERS    initializers for members of tv_fuzzed
 *   TRANSVER_CONSTANTS  the program's integer constants, each followed by a comma
 *   TRANSVER_WORDS      a file with its string literals, likewise
 *   TRANSVER_AFL        if the bytes come from standard input, and AFL++ does the forking */
#define _GNU_SOURCE
#include "../../common/nondet.h"
#include "execution.h"
#include "heap.h"
#include "program.h"
#include "progress.h"
#include "values.h"

/* With MemorySanitizer, what this file writes is initialized, and what it reads is not checked. */
#pragma clang attribute push(__attribute__((no_sanitize("memory"))), apply_to = function)

#define CHECKS_PRINTED tv_execution.is_running
#include "../../common/no-reuse.h"
#include "../../common/printf-msan.h"
#include "../../common/single-process.h"

static void give_up(void) { tv_abandon_execution(); }

int transver_fuzzed_main(int count, char **arguments, char **environment);
static int run_main(int count, char **arguments) {
  return transver_fuzzed_main(count, arguments, environ);
}

#define USUAL_NUMBERS                                                                          \
  1, -1, 2, 3, 4, 5, 7, 8, 10, 16, 100, 127, 128, -128, 255, 256, 32767, 32768, -32768, 65535, \
      65536, INT32_MAX, INT32_MAX - 1, INT32_MIN, UINT32_MAX, INT64_MAX, INT64_MIN
static const long long numbers[] = {TRANSVER_CONSTANTS 0, USUAL_NUMBERS};

static const char *const words[] = {
#include TRANSVER_WORDS
    "a", "-", "--", "0", "\n", " ", ",", ":", "=", "/", "(", ")", ";", "."};

const struct fuzzed_program tv_fuzzed = {
    .main = run_main,
    .are_released = &are_released,
    .numbers = numbers,
    .constant_count = sizeof(long long[]){TRANSVER_CONSTANTS 0} / sizeof *numbers,
    .number_count = sizeof numbers / sizeof *numbers,
    .words = words,
    .word_count = sizeof words / sizeof *words,
    TRANSVER_MEMBERS};

/*===-- The interface of verification tasks --------------------------------===*/

API void __VERIFIER_assume(int holds) {
  if (!holds)
    tv_abandon_execution();
}
API void __VERIFIER_atomic_begin(void) {}
API void __VERIFIER_atomic_end(void) {}

API _Bool __VERIFIER_nondet_bool(void) { return tv_next_bool(); }

#define INTEGER(name, type)                                                                  \
  API type __VERIFIER_nondet_##name(void) {                                                  \
    return EXTENDED(type, tv_note_integer(#type, (type)tv_next_integer(CHOSEN_SIZE(type)))); \
  }
NONDET_INTEGERS(INTEGER)
API void __VERIFIER_nondet_memory(void *block, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((unsigned char *)block)[i] = __VERIFIER_nondet_uchar();
}
API double __VERIFIER_nondet_double(void) { return tv_note_real(tv_next_real()); }
API float __VERIFIER_nondet_float(void) { return (float)tv_note_real((float)tv_next_real()); }
#define POINTER(name, type)                                                           \
  API type __VERIFIER_nondet_##name(void) {                                           \
    return (type)(unsigned long)tv_note_integer("unsigned long", tv_next_integer(1)); \
  }
NONDET_POINTERS(POINTER)

#ifdef TRANSVER_AFL
int main(void) {
  struct shared *input = tv_shared;
#ifdef __AFL_INIT
  __AFL_INIT();
#endif
  for (ssize_t size; (size = read(0, input->data + input->size, MAX_PACKED - input->size)) > 0;)
    input->size += size;
  tv_start_execution();
}
#endif

#pragma clang attribute pop
