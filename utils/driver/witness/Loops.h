//===- Loops.h - Transition invariants of nested loops ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The plugin and the engines argue that a loop terminates each time it is
// entered. But `\at(j, AnyPrev)` is j at *any* earlier visit, so an inner
// loop's invariant must include that of the outer loop:
//
//     for (i = 0; i < n; i++)    i > \at(i, AnyPrev)
//       for (j = 0; j < i; j++)  i > \at(i, AnyPrev) || j > \at(j, AnyPrev)
//
// Invariants that may not hold are omitted, which only weakens the witness.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_LOOPS_H
#define TRANSVER_DRIVER_WITNESS_LOOPS_H

#include "driver/adapters/Invariant.h"
#include "shared/Reported.h"

namespace transver {

/// Weakens each transition invariant in \p All, which relates only iterations
/// within one execution of its loop, so that it holds between any two visits of
/// the loop head. Removes the invariants for which this is not possible.
void generalizeToAllVisits(std::vector<Invariant> &All,
                           llvm::ArrayRef<reported::Loop> Loops);

} // namespace transver

#endif
