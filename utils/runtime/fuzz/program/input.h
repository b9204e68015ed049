/* SPDX-License-Identifier: Apache-2.0 */
/* The format of an input for a program that reads arguments, environment variables, standard input
 * or files. Any bytes decode to these fields:
 *
 *   header   number of arguments; number of variables, whether files are missing, and whether
 *            the text is a single part that may contain the byte PART; length of the choices
 *   choices  the bytes from which __VERIFIER_nondet_*() take their values (values.h)
 *   strings  the arguments and variable values, each null-terminated
 *   text     standard input, then the contents of each file that the program opens
 *            below the current directory, separated by the byte PART
 *
 * Users keep corpora in this format. The input of any other program is only the choices. */
#ifndef TRANSVER_FUZZ_INPUT_H
#define TRANSVER_FUZZ_INPUT_H

#include "../../common/linkage.h"
#include <stddef.h>

enum {
  MAX_STRINGS = 7,
  MAX_VARIABLES = 3,
  MAX_CHOICES = 255,
  MAX_TEXT = 10000, /* more than BUFSIZ */
  MAX_PACKED = 65536, /* all fields, encoded */
  PART = 0x1d
};

struct field {
  unsigned size;
  char text[MAX_TEXT]; /* null-terminated */
};
struct fields {
  unsigned arguments, variables, are_missing, is_single_part;
  struct field choices, strings[MAX_STRINGS + MAX_VARIABLES], text;
};

void tv_unpack_fields(struct fields *f, const unsigned char *data, size_t size)
    RESERVED(unpack_fields);
/* Encodes F into DATA. Returns the size, or 0 if it exceeds CAPACITY. */
size_t tv_pack_fields(const struct fields *f, unsigned char *data, size_t capacity)
    RESERVED(pack_fields);

void tv_set_field(struct field *field, const void *text, size_t size) RESERVED(set_field);
/* Replaces SIZE bytes at offset AT with OTHER, unless the result is too long. */
void tv_replace_text(struct field *field, unsigned at, unsigned size, const char *other,
                     unsigned other_size) RESERVED(replace_text);
void tv_remove_argument(struct fields *f, unsigned at) RESERVED(remove_argument);

/* Calls FAILS for smaller variants of an input, for at most 600 executions or MILLISECONDS. The
 * last call that returns true has got the result. */
void tv_minimize_fields(const unsigned char *data, size_t size, long milliseconds,
                        int (*fails)(const unsigned char *, size_t)) RESERVED(minimize_fields);

#endif
