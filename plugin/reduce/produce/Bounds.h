//===- Bounds.h - Mapping unwinding bounds to edges -------------*- C++ -*-===//
//
// A bounded model checker names the loops and recursive functions that it did
// not unwind completely, in terms of its own front end. This file maps them to
// edges of our CFA, so that every iteration that the checker counts passes one
// of these edges. Counting additional edges is sound: an execution merely
// reaches the bound sooner.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_BOUNDS_H
#define TRANSVER_REDUCE_PRODUCE_BOUNDS_H

#include "product/Product.h"
#include "shared/Findings.h"

namespace transver {

struct BoundedEdges {
  /// True if the unwinding bound refers to this function.
  bool NamesFunction = false;
  std::vector<EdgeId> Counted; ///< Edges that start an iteration.
  /// Edges that may be followed by any number of uncounted iterations.
  std::vector<EdgeId> Unknown;
};

/// Returns the edges of function I for Bound, an element of Findings::Bounds.
BoundedEdges boundedEdges(const Finding &Bound, UnitCFAs &Unit, unsigned I);

} // namespace transver

#endif
