//===- Causes.h - Grouping faults by their cause ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Faults of one kind are one bug if they are on the same line, if one execution shows
// both in one function, or if they follow the same free(), failed allocation, extreme
// argument or derived object. That is a guess, so a bug keeps the stacks of the others.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_CAUSES_H
#define TRANSVER_DRIVER_FUZZING_CAUSES_H

#include "driver/fuzzing/Triage.h"

namespace transver {

/// Orders the triggers of a fault by how convincing they are.
int rankOf(const FaultCandidate &C);

/// Returns the most convincing of \p Faults for each cause: the certain ones first,
/// ordered by location. A fault that is announced always stays.
std::vector<LibraryBug> groupByCause(std::vector<LibraryBug> Faults);

} // namespace transver

#endif
