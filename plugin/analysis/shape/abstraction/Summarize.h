//===- Summarize.h - Computing the pattern of a node ------------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_SUMMARIZE_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_SUMMARIZE_H

#include "analysis/shape/domain/ShapeContext.h"
#include <optional>

namespace transver::shape {

/// Counts the references to each node of a state, and uses them to decide which
/// blocks a pattern can own. Changing the state invalidates the counts.
class References {
public:
  /// If KeepsViews is set, a string that is never deallocated
  /// (Storage::Immortal) is not summarized while a variable also points to it.
  References(const State &S, ShapeContext &Ctx, bool KeepsViews = false);

  struct Count {
    unsigned Within = 0;  ///< Pointers to the node or its subobjects.
    unsigned AtFirst = 0; ///< Pointers to its start.
    unsigned AtLast = 0;  ///< Pointers to the last node of a list segment.
    /// The number of pointers in Within that are stored as data in array
    /// elements or in list or tree nodes.
    unsigned FromElements = 0;
    bool IsInPattern = false;
  };
  const Count &to(NodeId N) const { return Counts[N]; }

  /// Returns a pattern for N, or nothing if there is none. No pointer may point
  /// into N. If IsListNode is set, the links of the struct are omitted. Appends
  /// the blocks that the pattern owns to Owned.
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
