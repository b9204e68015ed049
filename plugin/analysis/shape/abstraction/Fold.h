//===- Fold.h - Heap abstraction --------------------------------*- C++ -*-===//
//
// A loop that materializes another node in each iteration never repeats a
// state. At loop heads, nodes that no pointer distinguishes are therefore
// folded back into summaries: linked structs become list segments, adjacent
// list segments are concatenated, array elements become array segments, and
// similar adjacent array segments are merged.
//
// Each folding step over-approximates. The heuristics that choose the steps
// affect precision but not soundness.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_FOLD_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_FOLD_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

/// Folds S, which must be normalized and remains so. InUse holds the slots of
/// the innermost function's variables that are about to be used; their targets
/// stay materialized. If InUse is null, everything is folded.
void fold(State &S, ShapeContext &Ctx, const llvm::BitVector *InUse);

/// Merges the segments [Begin, End) of Array into one, and invalidates the
/// nodes that it summarizes. Returns false if they have no common pattern.
bool foldSegments(State &S, ShapeContext &Ctx, NodeId Array, size_t Begin,
                  size_t End);

} // namespace transver::shape

#endif
