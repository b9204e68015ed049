//===- LoopOutcome.h - Branches that decide a loop condition ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The triggers `cond` and `!cond` refer to the whole controlling expression of
// a loop, whereas the CFA has an edge for each outcome of each atomic
// condition. This file relates the two: in `while (a && b)`, the edge [!a]
// exits the loop, [b] continues it, and [a] leaves the outcome undecided.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_LOOPOUTCOME_H
#define TRANSVER_PRODUCT_LOOPOUTCOME_H

#include "cfa/CFA.h"

namespace transver {

/// What a branch edge implies for the controlling expression that contains it.
enum class LoopOutcome { Undecided, Continues, Exits };

/// Returns whether taking the branch edge \p E makes the whole controlling
/// expression of its statement true (Continues), false (Exits), or neither yet.
/// The statement may also be an `if` or `do ... while (0)`, so callers that
/// need a real loop must check for a loop head.
LoopOutcome loopOutcome(const Edge &E);

/// Returns true if \p L is the head of a loop whose iterations begin without
/// testing a condition: a `do` loop, `for (;;)`, or a loop formed by `goto`. In
/// such loops, the trigger `cond` matches at the start of the body.
bool beginsIteration(const Location &L);

} // namespace transver

#endif
