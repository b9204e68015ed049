//===- Summarize.h - The pattern of a node ----------------------*- C++ -*-===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_SUMMARIZE_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_SUMMARIZE_H

#include "analysis/shape/domain/ShapeContext.h"

namespace transver::shape {

/// Who points where, in a state as it is now.
class References {
public:
  /// KeepsViews: a text that lives for ever has no pattern while others point to it.
  References(const State &S, Program &P, bool KeepsViews = false);

  struct Count {
    unsigned Within = 0;     ///< to it or its parts
    unsigned AtFirst = 0;    ///< values that point to its beginning
    unsigned AtLast = 0;     ///< to the last node of a chain
    unsigned OfElements = 0; ///< of Within: data in rows and in linked records
    bool IsInPattern = false;
  };
  const Count &to(NodeId N) const { return Counts[N]; }

  /// The pattern of N, which no pointer leads into. The links of a record are left
  /// out if it is a node of a chain. Adds the blocks that it owns to Owned.
  std::optional<Pattern> describe(NodeId N, bool IsOfChain,
                                  std::vector<NodeId> &Owned) const;

private:
  bool describePointer(const Value &V, Pattern &Into,
                       std::vector<NodeId> &Owned) const;
  Pattern describeFlat(const Node &Flat, const Linear &From) const;

  const State &S;
  Program &P;
  const bool KeepsViews;
  std::vector<Count> Counts;
};

} // namespace transver::shape

#endif
