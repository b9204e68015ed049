/* SPDX-License-Identifier: Apache-2.0 */
/* Turns an input (input.h) into arguments, environment variables, standard input and files, which
 * the real C library then reads.
 *
 * The input does not name its variables and files. The program is compiled with
 * -Dfopen=transver_fopen and so on, and each one that it asks for gets the next value or part.
 * Absolute paths are not provided, and no call waits for time to pass. */
#ifndef TRANSVER_FUZZ_ENVIRONMENT_H
#define TRANSVER_FUZZ_ENVIRONMENT_H

#include "input.h"

extern struct fields tv_fields RESERVED(fields); /* of the current execution */

/* Creates the empty directory in which each execution starts. Returns whether it succeeded. */
int tv_create_directory(void) RESERVED(create_directory);
/* Removes the files that earlier processes have left there. */
void tv_empty_directory(void) RESERVED(empty_directory);

/* Sets up standard input and returns argv. Stores argc in *COUNT. */
char **tv_enter_environment(int *count) RESERVED(enter_environment);
/* Tells the mutator what the execution has read (progress.h). */
void tv_leave_environment(void) RESERVED(leave_environment);
void tv_reset_environment(void) RESERVED(reset_environment);

/* Returns part I of the text, or the last part if there are fewer. Part 0 is standard input. */
const char *tv_text_part(unsigned i, size_t *size) RESERVED(text_part);
/* Returns how much of its standard input the program has consumed, or -1 if it closed it. */
long tv_input_position(void) RESERVED(input_position);
int tv_has_opened_file(void) RESERVED(has_opened_file);

/* Writes the input to the directory that TRANSVER_GIVEN names: the files `arguments` and
 * `variables` (null-terminated strings; a variable is NAME=VALUE, or NAME if it is unset), the
 * file `input`, and the directory `files`. */
void tv_write_environment(void) RESERVED(write_environment);

#endif
