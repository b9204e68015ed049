//===- Hull.h - Join, widening and inclusion of polyhedra -------*- C++ -*-===//
//
// Two abstract states hold linear expressions at corresponding positions, each
// under its own constraints:
//
//      i = 0, left = n          i = 1, left = n - 1, n >= 1
//
// Their hull introduces symbols where the states differ, `i = x, left = n - x`,
// and keeps constraints that hold in both, `0 <= x <= 1, x <= n`. Equalities
// are found by linear algebra (Karr, 1976). Inequalities come from templates,
// namely the constraints of either state and the differences of two positions;
// each gets bounds that hold in both states. The result over-approximates the
// convex hull and is much cheaper to compute (Laviron and Logozzo, 2009).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_HULL_H
#define TRANSVER_ANALYSIS_NUMERIC_HULL_H

#include "analysis/numeric/Polyhedron.h"
#include "llvm/ADT/DenseMap.h"
#include <optional>

namespace transver::linear {

/// The values of two states at the same position.
struct ValuePair {
  LinearExpr Old, New;
  /// Widening thresholds for this position. The smallest and the largest
  /// threshold bound all its possible values.
  llvm::SmallVector<Int, 8> Thresholds;
};

/// How aggressively hull() enforces convergence.
enum class Widening {
  None,
  /// Assume that the new state is one loop iteration after the old one, and try
  /// bounds that grow with a counter.
  Slopes,
  Bounds, ///< Also widen unstable bounds to the next threshold.
  All     ///< Widen, and take no inequality templates from the new state.
};

/// Returns an interval that contains Old and New. Each bound of Old that New
/// exceeds moves to the next threshold, or to infinity.
Interval widen(Interval Old, Interval New, llvm::ArrayRef<Int> Thresholds);

/// Returns a polyhedron that over-approximates both states. Values receives the
/// expression for each of Pairs in terms of the result's symbols.
Polyhedron hull(const Polyhedron &Old, const Polyhedron &New,
                llvm::ArrayRef<ValuePair> Pairs, Widening How,
                std::vector<LinearExpr> &Values);

/// Maps symbols to expressions over other symbols.
using Substitution = llvm::SmallDenseMap<Symbol, LinearExpr, 16>;

/// Checks that every tuple of values that New allows at Pairs is also allowed
/// by Old. If that is proved, returns the values of Old's symbols in terms of
/// New's.
std::optional<Substitution> includes(const Polyhedron &Old,
                                     const Polyhedron &New,
                                     llvm::ArrayRef<ValuePair> Pairs);

} // namespace transver::linear

#endif
