/* SPDX-License-Identifier: Apache-2.0 */
/* Makes up the pieces of text that a program may accept. They come from its own constants, string
 * literals and formats (program.h), which include most of the limits and words that it checks. */
#ifndef TRANSVER_FUZZ_TEXT_H
#define TRANSVER_FUZZ_TEXT_H

#include "../core/substitute.h"
#include "input.h"

/* Seeds tv_random(). */
void tv_seed_random(unsigned seed) RESERVED(seed_random);

/* Returns a random word of the program. */
const char *tv_any_word(void) RESERVED(any_word);

/* Chooses a random word of FIELD, or a line if BY_LINE. */
void tv_choose_range(const struct field *field, int by_line, unsigned *at, unsigned *size)
    RESERVED(choose_range);

/* The following functions append to a piece, and drop what does not fit. */
struct piece {
  char text[256];
  unsigned size;
};
void tv_put(struct piece *out, const char *text, size_t size) RESERVED(put);
void tv_put_value(struct piece *out, long long value) RESERVED(put_value);
void tv_put_number(struct piece *out) RESERVED(put_number);
/* SIZE copies of one letter. */
void tv_put_run(struct piece *out, unsigned size) RESERVED(put_run);
/* A word that is usually short. */
void tv_put_letters(struct piece *out) RESERVED(put_letters);
/* Text that matches the scanf() format FORMAT. */
void tv_put_formatted(struct piece *out, const char *format) RESERVED(put_formatted);
/* A number, a word of the program or of INPUT, or an option. */
void tv_put_word(struct piece *out, const struct fields *input) RESERVED(put_word);

#endif
