/* The functions that programs call most, for the analysis of shapes (plugin/analysis/shape).
 *
 * A body in the folder above says what a function does, byte by byte. Here it is said
 * what the function needs, and what holds afterwards: that is all that can be kept of a
 * text of any length, and takes no loop. Functions that have no contract keep their body.
 *
 * A contract may ask for more than the function does, and promise less; never the other
 * way round. Nothing here is ever run.
 */
#ifndef TRANSVER_CONTRACTS_H
#define TRANSVER_CONTRACTS_H

#include "../models.h"

/* The analysis knows these (plugin/analysis/shape/transfer/Primitives.cpp), and of models.h `__world_bytes`,
 * `__world_reads` and `__world_reads_text`. Each needs the memory that it speaks of. */

/* Any number from LOW to HIGH; if there is none, no run comes here. */
long __shape_between(long low, long high);
/* Else nothing is proved. */
void __shape_require(int holds);
/* strlen() and strnlen() */
size_t __shape_length(const char *text);
size_t __shape_length_up_to(const char *text, size_t most);
/* SIZE bytes are there. */
void __shape_room(const void *at, size_t size);
/* They may get other values, or keep theirs. */
void __shape_may_write(void *to, size_t size);
/* LENGTH characters that are not 0, and a 0. */
void __shape_write_text(char *to, size_t length);
/* COUNT elements of SIZE bytes change places. */
void __shape_permute(void *at, size_t count, size_t size);
/* What is written at TO is no part of FROM. */
void __shape_apart(const void *to, const void *from);
/* A text that stays, and must not be written to. */
char *__shape_text(size_t most_characters);
/* How many characters are printed; the texts among the arguments are read, and are no
 * part of TO. */
size_t __shape_printed(const void *to, const char *format, va_list list);
/* What getopt() may return for these letters, and 256 for each colon behind the one. */
int __shape_option(const char *letters);
/* Zeros that free() does not take, and that nobody misses; their end. */
void *__shape_open(size_t size);
void __shape_close(void *block);

#define MAYBE() __VERIFIER_nondet_bool()
#define REQUIRE(condition) ((condition) ? (void)0 : __shape_require(0))
/* No run comes here unless A is at most B. */
#define AT_MOST(a, b) ((void)__shape_between((long)(a), (long)(b)))
#define UP_TO(most) ((size_t)__shape_between(0, (long)(most)))

/* The body of a function that returns a text, which is gone when it is called again. */
#define PASSING_TEXT(most_characters)                                          \
  static char *last;                                                           \
  if (last)                                                                    \
    __shape_close(last);                                                       \
  const size_t length = UP_TO(most_characters);                                \
  __shape_write_text(last = __shape_open(length + 1), length);                 \
  return last

/* As much of LENGTH characters as SIZE bytes have room for. */
static __inline__ int print_into(char *to, size_t size, size_t length) {
  __shape_room(to, size);
  if (size) {
    const size_t count = length < size ? length : size - 1;
    __world_bytes(to, count);
    to[count] = 0;
  }
  return length <= __INT_MAX__ ? (int)length : -1;
}

#endif
