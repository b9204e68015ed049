//===- EvalOrderHazards.h - Where it matters when an operand is read -*- C++ -*-===//
//
// In `g + f()` Clang reads g first. Many verifiers make a call a statement of its
// own that comes before all else, and read g behind it. That is the same unless f
// changes g: then a proof may be wrong.
//
// What a function changes is found for the whole unit: the variables that it
// names, and whether it writes where a pointer leads, its callees' included.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_EVALORDERHAZARDS_H
#define TRANSVER_ANALYSIS_EFFECTS_EVALORDERHAZARDS_H

#include "analysis/effects/PointsTo.h"
#include "clang/AST/ASTContext.h"
#include <vector>

namespace transver {

/// A place where the value depends on the order.
struct LateRead {
  /// An operand whose value a later operand may change; or an assignment whose
  /// left side may change what its right side reads, which Clang takes first.
  const clang::Expr *E;
  bool isAssignment() const;
};

/// All of the unit, outer ones first. Without Pointers, who writes where a pointer
/// leads may change whatever has an address.
std::vector<LateRead> findLateReads(UnitCFAs &Unit,
                                    PointsTo *Pointers = nullptr);

} // namespace transver

#endif
