//===- StateSet.h - Disjunctions of states, one per shape -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Two states have the same *shape* if they differ only in numeric values. A
// StateSet joins the states of each shape into one. Folding limits the number
// of shapes and widening limits the growth of their bounds, so the set
// stabilizes. If it exceeds fixed limits first, the analysis gives up.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_ABSTRACTION_STATESET_H
#define TRANSVER_ENGINES_SHAPES_ABSTRACTION_STATESET_H

#include "engines/shapes/domain/ShapeContext.h"
#include "engines/shapes/numeric/Hull.h"
#include "llvm/ADT/StringMap.h"

namespace transver::shape {

class StateSet {
public:
  /// Creates an empty set. If \p Widens is set, states of the same shape are
  /// widened instead of only joined. This is needed if added states are
  /// computed from earlier ones, as in a fixpoint iteration.
  StateSet(ShapeContext &Ctx, bool Widens) : Ctx(Ctx), Widens(Widens) {}

  struct Added {
    /// The index of the state in the set that covers the added state.
    size_t Index;
    /// True if the state at Index is new, or had to be weakened to cover the
    /// added state.
    bool HasChanged;
    /// If HasChanged is false, maps the symbols of the covering state to
    /// expressions of the added state.
    Substitution Values;
  };
  /// Adds the state \p New, which must be normalized (see normalize()). It is
  /// joined with an existing state only if both have the same shape and were
  /// added with the same \p Tag.
  Added add(State New, llvm::StringRef Tag = {});

  /// Switches from joining to widening. The current bounds of the variables,
  /// which are those on entry to the loop, become thresholds.
  void beginToWiden();

  size_t size() const { return Entries.size(); }
  const State &operator[](size_t I) const { return Entries[I].S; }
  std::vector<State> states() const;

private:
  struct Entry {
    State S;
    unsigned Hulls = 0;
    /// S has been weakened in a part other than its linear constraints.
    bool HasWeakened = false;
  };

  ShapeContext &Ctx;
  bool Widens;
  llvm::DenseMap<const clang::ValueDecl *, Interval> EntryBounds;
  llvm::StringMap<size_t> ByShape;
  std::vector<Entry> Entries;
};

} // namespace transver::shape

#endif
