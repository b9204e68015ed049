/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes the fuzzer's bytes into nondeterministic values, and remembers them for the replay.
 *
 * The first byte of a value either selects one of the program's numbers (program.h) or announces
 * raw bytes. A Boolean is true for one byte value in eight, because the choices of the
 * instrumentation should be true only once in an execution. Beyond the input, all bytes are 0. */
#ifndef TRANSVER_FUZZ_VALUES_H
#define TRANSVER_FUZZ_VALUES_H

#include "../../common/linkage.h"
#include <stdio.h>

/* In a verification task, these bytes select 0, 1, 2 and so on. */
enum { FIRST_SMALL = 160, SMALL_COUNT = 32 };

/* Lets the values come from DATA. */
void tv_begin_values(const void *data, size_t size) RESERVED(begin_values);
void tv_forget_values(void) RESERVED(forget_values);

/* Many verification tasks read values forever. After this call, the next execution may therefore
 * end soon after its bytes do. Others get a share of the work, since a task may first fill a large
 * array. */
void tv_limit_values(void) RESERVED(limit_values);

_Bool tv_next_bool(void) RESERVED(next_bool);
unsigned long long tv_next_integer(unsigned size) RESERVED(next_integer);
double tv_next_real(void) RESERVED(next_real);

/* These remember a value that the program gets, and return it. */
unsigned long long tv_note_integer(const char *type, unsigned long long value)
    RESERVED(note_integer);
double tv_note_real(double value) RESERVED(note_real);

/* Writes one `TYPE VALUE` per line. */
void tv_write_values(FILE *file) RESERVED(write_values);

#endif
