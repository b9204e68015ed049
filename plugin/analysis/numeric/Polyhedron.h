//===- Polyhedron.h - Conjunctions of linear constraints --------*- C++ -*-===//
//
// The polyhedra domain (Cousot and Halbwachs, 1978) in constraint form: a
// finite interval for each symbol, and linear inequalities between symbols. For
// example, `i < n` and `n <= capacity` entail `i < capacity`. A query is
// answered by interval arithmetic if that suffices, and otherwise by linear
// programming over the rationals.
//
// All operations over-approximate the set of integer solutions. A predicate
// that returns true has been proved; false means that it could not be proved.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_POLYHEDRON_H
#define TRANSVER_ANALYSIS_NUMERIC_POLYHEDRON_H

#include "analysis/numeric/Simplex.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <memory>

namespace transver::linear {

/// Returns a symbol that is greater than all earlier ones of this thread.
Symbol newSymbol();

class Polyhedron {
public:
  /// Returns a fresh symbol that ranges over the finite interval Bounds, or a
  /// constant if Bounds has a single element.
  Linear any(Range Is);
  /// Adds the symbol S, which must be new here, with the finite interval
  /// Bounds.
  void declare(Symbol S, Range Is);
  /// Returns null if S has not been declared.
  const Bounded *find(Symbol S) const;

  /// Restricts the polyhedron to the points at which L lies within Bounds.
  void assume(const Linear &L, Range Is);
  /// Assumes L != 0. This has an effect only if L is a single symbol or 0 is at
  /// an end of its range.
  void assumeNotZero(const Linear &L);
  /// Adds the symbols and constraints of Other.
  void meet(const Polyhedron &Other);
  /// Like assume(), but records the constraint as given, even if it is
  /// redundant.
  void note(const Linear &L, Range Is);

  /// Returns true if the constraints are proved to be unsatisfiable.
  bool isEmpty() const;
  /// Evaluates L by interval arithmetic, ignoring the relational constraints.
  Range roughly(const Linear &L) const;
  /// Returns an upper bound of L. The search for the least bound stops early
  /// once that is known to exceed Cutoff.
  Int most(const Linear &L, Int Enough = Infinite) const;
  Int least(const Linear &L) const { return -most(-L); }
  Range range(const Linear &L) const { return {least(L), most(L)}; }
  /// Returns true if A <= B is proved for every point of the polyhedron.
  bool isAtMost(const Linear &A, const Linear &B) const;
  bool isLess(const Linear &A, const Linear &B) const {
    return isAtMost(A + 1, B);
  }
  bool isEqual(const Linear &A, const Linear &B) const {
    return isAtMost(A, B) && isAtMost(B, A);
  }
  bool isWithin(const Linear &L, Range Is) const {
    return (Is.Lo <= -Infinite || isAtMost(Is.Lo, L)) &&
           (Is.Hi >= Infinite || isAtMost(L, Is.Hi));
  }
  bool isNotZero(const Linear &L) const;

  /// Eliminates the symbol that findEquality() returns, and returns it with its
  /// value. Such a symbol must exist.
  std::pair<Symbol, Linear> takeSolved();
  /// Projects onto the symbols that satisfy IsNeeded, by Fourier-Motzkin
  /// elimination. Derived constraints with many terms or large coefficients are
  /// dropped.
  void keepOnly(llvm::function_ref<bool(Symbol)> IsNeeded);
  /// Drops constraints implied by the symbols' intervals, and difference
  /// constraints implied by two others.
  void dropImplied();
  /// Returns a copy with renamed symbols. NewName must preserve their order.
  Polyhedron renamed(llvm::function_ref<Symbol(Symbol)> NewName) const;

  llvm::ArrayRef<Bounded> symbols() const { return Symbols; }
  llvm::ArrayRef<Relation> relations() const { return Relations; }

private:
  Simplex &tableau() const;
  void roundBounds();
  void eliminate(Symbol S);

  llvm::SmallVector<Bounded, 0> Symbols; ///< Sorted by symbol.
  std::vector<Relation> Relations;       ///< Each has at least two symbols.
  bool IsEmpty = false;
  /// Built on demand for the symbols that occur in Constraints. Copies of the
  /// polyhedron share it until they change.
  mutable std::shared_ptr<Simplex> Tableau;
};

/// Returns a symbol that an equality of P determines, and its value in terms of
/// the other symbols.
std::optional<std::pair<Symbol, Linear>> solvedIn(const Polyhedron &P);

} // namespace transver::linear

#endif
