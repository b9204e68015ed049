//===- Bounds.h - Mapping unwinding bounds to edges -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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
  /// True if the unwinding bound refers to the function that was passed to
  /// boundedEdges().
  bool NamesFunction = false;
  /// The edges that start a loop iteration or a recursive call that counts
  /// toward the bound.
  std::vector<EdgeId> Counted;
  /// The edges after which the verifier may have unwound iterations that cannot
  /// be counted in the CFA, such as those of a loop in a library function.
  std::vector<EdgeId> Unknown;
};

/// Returns the CFA edges of the function with index \p I that the unwinding
/// bound \p Bound applies to. \p Bound is an element of Findings::Bounds.
BoundedEdges boundedEdges(const Finding &Bound, UnitCFAs &Unit, unsigned I);

} // namespace transver

#endif
