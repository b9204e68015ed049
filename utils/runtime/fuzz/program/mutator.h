/* SPDX-License-Identifier: Apache-2.0 */
/* A structure-aware mutator for the inputs of a program.
 *
 * It respects the fields of input.h, and prefers those that the executions have read (progress.h).
 * It edits text by words and lines (text.h), reuses lines of the corpus, and satisfies the
 * comparisons of the latest execution (core/comparisons.h). It knows no grammar.
 *
 * A verification task often reads hundreds of values and aborts unless each is one of a few small
 * numbers. Some mutations therefore continue a prefix of its input with values from a small random
 * set, as in swarm testing (Groce et al., 2012). */
#ifndef TRANSVER_FUZZ_MUTATOR_H
#define TRANSVER_FUZZ_MUTATOR_H

#include "../../common/linkage.h"
#include <stddef.h>

/* Mutates DATA in place, and returns its new size. */
size_t tv_mutate_input(unsigned char *data, size_t size, size_t capacity) RESERVED(mutate_input);

#endif
