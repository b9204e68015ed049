//===- LoopOutcome.h - Branches that decide a loop condition ----*- C++ -*-===//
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

/// Returns the outcome of the controlling expression that E determines. For an
/// `if`, Continues means that the then-branch is taken. `do ... while (0)` has
/// an outcome but is not a loop, so callers must check for a loop head.
LoopOutcome loopOutcome(const Edge &E);

/// True if L is a loop head at which an iteration begins without a condition:
/// that of `do`, of `for (;;)`, or of a loop formed by `goto`. For these,
/// `cond` matches the entry of the body.
bool beginsIteration(const Location &L);

/// Returns the body of S if it is a `while`, `for` or `do`, and null otherwise.
/// S may be null.
const clang::Stmt *loopBody(const clang::Stmt *S);

} // namespace transver

#endif
