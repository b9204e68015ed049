//===- Hull.h - What two states have in common ------------------*- C++ -*-===//
//
// Two states have numbers at the same places, and know different things of them:
//
//     i = 0, left = n          i = 1, left = n - 1, n >= 1
//
// Their hull has new symbols where they differ, `i = x, left = n - x`, and knows of
// these what both do, `0 <= x <= 1, x <= n`. Equations are found by linear algebra
// (Karr, 1976). Inequalities are guessed, and kept with the bounds that both states
// give them: those of either state, and differences of two places. That is weaker
// than the convex hull, and far cheaper (Laviron and Logozzo, 2009).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_HULL_H
#define TRANSVER_ANALYSIS_NUMERIC_HULL_H

#include "analysis/numeric/Polyhedron.h"
#include "llvm/ADT/DenseMap.h"

namespace transver::linear {

/// What two states have at one place.
struct Pair {
  Linear Old, New;
  /// Where a bound of it stops that keeps moving; the outermost are its limits.
  llvm::SmallVector<Int, 8> Stops;
};

/// How hard a hull tries to be the last one.
enum class Widening {
  None,
  Slopes, ///< the new state is one round after the old one
  Bounds, ///< a bound that moves goes on to the next stop
  All     ///< and no inequality of the new state is taken up
};

/// The bounds of Old and New together; those that have moved, at the next of Stops.
Range widen(Range Old, Range New, llvm::ArrayRef<Int> Stops);

/// What is known in both; Values gets what stands at each of Places.
Polyhedron hull(const Polyhedron &Old, const Polyhedron &New,
                llvm::ArrayRef<Pair> Places, Widening How,
                std::vector<Linear> &Values);

/// The values of symbols, in terms of others.
using Solution = llvm::SmallDenseMap<Symbol, Linear, 16>;

/// If all that New allows at Places, Old does: what Old's symbols are then.
std::optional<Solution> includes(const Polyhedron &Old, const Polyhedron &New,
                                 llvm::ArrayRef<Pair> Places);

} // namespace transver::linear

#endif
