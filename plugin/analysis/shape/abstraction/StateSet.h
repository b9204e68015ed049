//===- StateSet.h - Disjunctions of states, one per shape -------*- C++ -*-===//
//
// Two states have the same *shape* if they differ only in numeric values. A
// StateSet joins the states of each shape into one. Folding limits the number
// of shapes and widening limits the growth of their bounds, so the set
// stabilizes. If it exceeds fixed limits first, the analysis gives up.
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
  /// Set Widens if added states depend on earlier ones, as in a fixpoint
  /// iteration.
  StateSet(ShapeContext &Ctx, bool Widens) : Ctx(Ctx), Widens(Widens) {}

  struct Added {
    size_t Index;    ///< The index of the state that covers the added one.
    bool HasChanged; ///< The covering state is new or has been weakened.
    /// If HasChanged is false, maps the symbols of the covering state to
    /// expressions of the added state.
    Substitution Values;
  };
  /// Adds New, which must be normalized. States with different tags are not
  /// joined.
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
