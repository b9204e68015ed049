//===- Hull.h - Join, widening and inclusion of polyhedra -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#ifndef TRANSVER_ENGINES_SHAPES_NUMERIC_HULL_H
#define TRANSVER_ENGINES_SHAPES_NUMERIC_HULL_H

#include "engines/shapes/numeric/Polyhedron.h"
#include "llvm/ADT/DenseMap.h"
#include <optional>

namespace transver::linear {

/// The values that the same variable or other numeric field has in the two
/// abstract states that are joined or compared.
struct ValuePair {
  LinearExpr Old, New;
  /// The widening thresholds for this pair of values. Every value that the
  /// variable or field can take lies between the smallest and the largest
  /// threshold.
  llvm::SmallVector<Int, 8> Thresholds;
};

/// How aggressively hull() enforces convergence.
enum class Widening {
  None,
  /// Do not widen yet. Assume that the new state is one loop iteration after
  /// the old one, and try bounds that grow linearly with a loop counter.
  Slopes,
  /// Like Slopes, but also widen unstable bounds to the next threshold.
  Bounds,
  /// Widen unstable bounds, and do not try the inequalities of the new state as
  /// constraints of the result.
  All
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

/// Checks that every tuple of values that \p New allows for \p Pairs is also
/// allowed by \p Old. If the inclusion is proved, returns a substitution that
/// expresses the symbols of \p Old in terms of those of \p New.
std::optional<Substitution> includes(const Polyhedron &Old,
                                     const Polyhedron &New,
                                     llvm::ArrayRef<ValuePair> Pairs);

} // namespace transver::linear

#endif
