//===- Fold.h - Heap abstraction --------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#ifndef TRANSVER_ENGINES_SHAPES_ABSTRACTION_FOLD_H
#define TRANSVER_ENGINES_SHAPES_ABSTRACTION_FOLD_H

#include "engines/shapes/domain/ShapeContext.h"

namespace transver::shape {

/// Abstracts the heap of \p S by folding nodes into list and array segments.
/// \p S must be normalized (see normalize()) and remains so. \p InUse holds the
/// slots of the innermost function's variables that are about to be used; the
/// nodes that they point to are not folded. If \p InUse is null, no node is
/// exempt.
void fold(State &S, ShapeContext &Ctx, const llvm::BitVector *InUse);

/// Merges the segments [Begin, End) of \p Array into one, and invalidates the
/// nodes that the new segment replaces. Returns false if no single Pattern
/// describes all the elements.
bool foldSegments(State &S, ShapeContext &Ctx, NodeId Array, size_t Begin,
                  size_t End);

} // namespace transver::shape

#endif
