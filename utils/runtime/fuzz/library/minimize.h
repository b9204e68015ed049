/* SPDX-License-Identifier: Apache-2.0 */
/* Shrinks a failing sequence: its calls, its numbers and its data (core/shrink.h). The driver
 * relies on the result: an unusual argument or a failed allocation that remains is taken to be
 * necessary for the fault, or for reaching the change. */
#ifndef TRANSVER_FUZZ_LIBRARY_MINIMIZE_H
#define TRANSVER_FUZZ_LIBRARY_MINIMIZE_H

#include "execution.h"

/* Returns the time that it takes to repeat FAULT. */
static inline unsigned limit_for(struct fault fault) {
  return fault.kind == StackFault ? LONG_LIMIT : NORMAL_LIMIT;
}

/* The data of SEQUENCE must be writable. */
void minimize(struct tv_sequence *sequence, struct fault fault) RESERVED(minimize);

#endif
