//===- Summarize.h - Computing the pattern of a node ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_SHAPES_ABSTRACTION_SUMMARIZE_H
#define TRANSVER_ENGINES_SHAPES_ABSTRACTION_SUMMARIZE_H

#include "engines/shapes/domain/ShapeContext.h"
#include <optional>

namespace transver::shape {

/// Counts the pointers to each node of a state, and computes summaries
/// (Pattern) of nodes. The counts determine which heap blocks have a single
/// owner and can be included in the owner's summary. Changing the state
/// invalidates the counts.
class References {
public:
  /// If KeepsViews is set, a string that is never deallocated
  /// (Storage::Immortal) is not summarized while a variable also points to it.
  References(const State &S, ShapeContext &Ctx, bool KeepsViews = false);

  struct Count {
    /// The number of pointers to the node or its subobjects.
    unsigned Within = 0;
    unsigned AtFirst = 0; ///< The number of pointers to the start of the node.
    unsigned AtLast = 0;  ///< Pointers to the last node of a list segment.
    /// The number of pointers in Within that are stored as data in array
    /// elements or in list or tree nodes.
    unsigned FromElements = 0;
    bool IsInPattern = false;
  };
  const Count &to(NodeId N) const { return Counts[N]; }

  /// Returns a pattern that describes the node \p N, or std::nullopt if there
  /// is none. No pointer may point into \p N. If \p IsListNode is set, the link
  /// members of the struct are left unspecified. Appends to \p Owned the heap
  /// blocks that only \p N points to, which become part of the pattern.
  std::optional<Pattern> summarize(NodeId N, bool IsListNode,
                                   std::vector<NodeId> &Owned) const;

private:
  bool summarizePointer(const Value &V, Pattern &Into,
                        std::vector<NodeId> &Owned) const;
  Pattern summarizeNumericArray(const Node &Array,
                                const LinearExpr &From) const;

  const State &S;
  ShapeContext &Ctx;
  const bool KeepsViews;
  std::vector<Count> Counts;
};

} // namespace transver::shape

#endif
