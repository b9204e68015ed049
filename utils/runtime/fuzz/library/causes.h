/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out what a fault of generated calls depends on, by running variants of its minimal
 * sequence. If the same calls all return with ordinary data, then their order is legal, and the
 * data causes the fault. The driver takes that as evidence of a bug (driver/fuzzing/Doubts.cpp). */
#ifndef TRANSVER_FUZZ_LIBRARY_CAUSES_H
#define TRANSVER_FUZZ_LIBRARY_CAUSES_H

#include "execution.h"

struct causes {
  int is_data, is_number; /* The calls succeed with other values of that kind. */
  /* If one call fails on a new object, a step after which it succeeds, or else NULL. */
  const struct tv_step *cure;
};

struct causes find_causes(const struct tv_sequence *sequence, struct fault fault)
    RESERVED(find_causes);

#endif
