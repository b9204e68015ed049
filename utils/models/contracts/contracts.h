/* SPDX-License-Identifier: Apache-2.0 */
/* Contracts of the most common library functions, for the shape analysis (utils/engines/shapes).
 *
 * A model describes a function byte by byte. A contract states only its precondition and
 * postcondition, without loops, so it applies to strings of any length. The shape analysis uses
 * the model of a function that has no contract.
 *
 * A contract must over-approximate: it may require more and guarantee less than the real function.
 * Contracts are analyzed but never executed. */
#ifndef TRANSVER_CONTRACTS_H
#define TRANSVER_CONTRACTS_H

#include "../models.h"

/* Primitives that the analysis implements (Primitives.cpp), in addition to `__model_bytes`,
 * `__model_reads` and `__model_reads_text` of models.h. Each requires the memory that it refers to
 * to be valid. */

/* Returns any value in [LOW, HIGH]. The path is infeasible if the range is empty. */
long __shape_between(long low, long high);
/* A precondition: the proof fails unless HOLDS is true. */
void __shape_require(int holds);
/* strlen() and strnlen() */
size_t __shape_length(const char *text);
size_t __shape_length_up_to(const char *text, size_t max);
/* Requires SIZE valid bytes at AT. */
void __shape_room(const void *at, size_t size);
/* Each of the SIZE bytes may be overwritten or keep its value. */
void __shape_may_write(void *to, size_t size);
/* Writes LENGTH nonzero characters and a terminator. */
void __shape_write_text(char *to, size_t length);
/* Permutes COUNT elements of SIZE bytes. */
void __shape_permute(void *at, size_t count, size_t size);
/* Requires that the bytes written at TO do not overlap FROM. */
void __shape_apart(const void *to, const void *from);
/* Returns a read-only string with static lifetime. */
char *__shape_text(size_t max_length);
/* Returns the number of characters that printf() produces. Reads the string arguments and requires
 * that they do not overlap TO. */
size_t __shape_printed(const void *to, const char *format, va_list list);
/* Returns a possible result of getopt() for LETTERS, plus 256 for each colon after that letter. */
int __shape_option(const char *letters);
/* Allocates and releases zeroed memory that must not be passed to free() and never leaks. */
void *__shape_open(size_t size);
void __shape_close(void *block);

#define MAYBE() __VERIFIER_nondet_bool()
#define REQUIRE(condition) ((condition) ? (void)0 : __shape_require(0))
/* Assumes A <= B. */
#define AT_MOST(a, b) ((void)__shape_between((long)(a), (long)(b)))
#define UP_TO(max) ((size_t)__shape_between(0, (long)(max)))

/* The body of a function that returns a string that may be read-only, and that its next call may
 * invalidate. */
#define TRANSIENT_STRING(max_length)                           \
  static char *last;                                           \
  if (last)                                                    \
    __shape_close(last);                                       \
  if (MAYBE())                                                 \
    return last = 0, __shape_text(max_length);                 \
  const size_t length = UP_TO(max_length);                     \
  __shape_write_text(last = __shape_open(length + 1), length); \
  return last

/* Writes a string of LENGTH characters, truncated to SIZE bytes, as snprintf() does. */
static __inline__ int print_into(char *to, size_t size, size_t length) {
  __shape_room(to, size);
  if (size) {
    const size_t count = length < size ? length : size - 1;
    __model_bytes(to, count);
    to[count] = 0;
  }
  return length <= __INT_MAX__ ? (int)length : -1;
}

#endif
