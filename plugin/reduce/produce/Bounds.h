//===- Bounds.h - Where a bounded verifier has stopped ----------*- C++ -*-===//
//
// A bounded verifier names the loops and recursive functions that it has not
// unwound far enough, in terms of its own front end. Here they become edges of
// ours. Each round that it counts passes one of them; that other steps do, too,
// only makes a run reach the bound sooner.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_BOUNDS_H
#define TRANSVER_REDUCE_PRODUCE_BOUNDS_H

#include "product/Product.h"
#include "shared/Findings.h"

namespace transver {

struct BoundedEdges {
  bool IsAbout = false;        ///< the bound names this function
  std::vector<EdgeId> Counted; ///< a round begins
  std::vector<EdgeId> Unknown; ///< any number of rounds may follow unseen
};

/// The edges of function I that Bound, one of Findings::Bounds, is about.
BoundedEdges boundedEdges(const Finding &Bound, UnitCFAs &Unit, unsigned I);

} // namespace transver

#endif
