//===- StateSet.h - One state for each shape --------------------*- C++ -*-===//
//
// States have the same *shape* if they differ in numbers only. Those are joined: a set
// has the hull of each shape's states. There are finitely many shapes that are folded, and
// bounds that keep moving are widened; so a set comes to an end.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_STATESET_H
#define TRANSVER_ANALYSIS_SHAPE_ABSTRACTION_STATESET_H

#include "analysis/numeric/Hull.h"
#include "analysis/shape/domain/ShapeContext.h"
#include "llvm/ADT/StringMap.h"

namespace transver::shape {

class StateSet {
public:
  /// Widens: states keep coming that depend on those before.
  StateSet(Program &P, bool Widens) : P(P), Widens(Widens) {}

  struct Added {
    size_t Index;    ///< of the state that stands for it now
    bool HasChanged; ///< that one is new, or weaker than it was
    /// If not: what its symbols are in the state that was added.
    Solution Values;
  };
  /// New is tidy. States with another Tag are kept apart.
  Added add(State New, llvm::StringRef Tag = {});

  /// The states so far have come from outside, and are joined as they are. From now on
  /// bounds that move stop where these had theirs.
  void beginToWiden();

  size_t size() const { return Entries.size(); }
  const State &operator[](size_t I) const { return Entries[I].S; }
  std::vector<State> states() const;

private:
  struct Entry {
    State S;
    unsigned Hulls = 0;
    bool HasWeakened = false; ///< without a hull
  };

  Program &P;
  bool Widens;
  llvm::DenseMap<const clang::ValueDecl *, Range> AtFirst;
  llvm::StringMap<size_t> ByShape;
  std::vector<Entry> Entries;
};

} // namespace transver::shape

#endif
