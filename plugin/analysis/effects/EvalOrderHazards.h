//===- EvalOrderHazards.h - Order-dependent operands ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// In `g + f()`, Clang loads g before it calls f. Many verifiers hoist the call
// into a statement of its own and load g afterwards. If f modifies g, they
// verify a different program and may produce a wrong proof.
//
// This analysis finds such operands. It computes a mod set for each function
// and propagates it over the call graph, over-approximating the writes of
// indirect calls, callbacks, cleanup functions and assembly. A function without
// a body is assumed to write only through its arguments and its callbacks.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_EVALORDERHAZARDS_H
#define TRANSVER_ANALYSIS_EFFECTS_EVALORDERHAZARDS_H

#include "analysis/effects/PointsTo.h"
#include "clang/AST/ASTContext.h"
#include <vector>

namespace transver {

/// An expression whose value depends on the order of evaluation.
struct EvalOrderHazard {
  const clang::Expr *E;
  enum Kind {
    Value,   ///< A later operand may change the value of E.
    Address, ///< A later operand may change which struct the lvalue E denotes.
    /// The left side of the assignment E may change its right side, which Clang
    /// evaluates first.
    Assignment
  } K;
};

/// Returns the expressions of \p Unit whose value depends on the order of
/// evaluation, outer expressions first. If \p Pointers is null, a write through
/// a pointer is assumed to modify any address-taken object.
std::vector<EvalOrderHazard> findEvalOrderHazards(UnitCFAs &Unit,
                                                  PointsTo *Pointers = nullptr);

} // namespace transver

#endif
