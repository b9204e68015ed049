//===- Polyhedron.h - Conjunctions of linear constraints --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#ifndef TRANSVER_ENGINES_SHAPES_NUMERIC_POLYHEDRON_H
#define TRANSVER_ENGINES_SHAPES_NUMERIC_POLYHEDRON_H

#include "engines/shapes/numeric/Simplex.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <memory>
#include <optional>

namespace transver::linear {

/// Returns a fresh symbol, whose number is greater than that of every symbol
/// created earlier in this thread.
Symbol newSymbol();

class Polyhedron {
public:
  /// Returns a fresh symbol that ranges over the finite interval Bounds, or a
  /// constant if Bounds has a single element.
  LinearExpr fresh(Interval Bounds);
  /// Adds the symbol \p S, which ranges over the finite interval \p Bounds.
  /// \p S must not be declared in this polyhedron yet.
  void declare(Symbol S, Interval Bounds);
  /// Returns the symbol \p S with its interval, or null if \p S has not been
  /// declared.
  const BoundedSymbol *find(Symbol S) const;

  /// Restricts the polyhedron to the points at which L lies within Bounds.
  void assume(const LinearExpr &L, Interval Bounds);
  /// Restricts the polyhedron to the points at which \p L is not 0. This has an
  /// effect only if \p L is a single symbol, or if \p L is known to be
  /// nonnegative or nonpositive.
  void assumeNotZero(const LinearExpr &L);
  /// Adds the symbols and constraints of Other.
  void meet(const Polyhedron &Other);
  /// Like assume(), but records the constraint as given, even if it is
  /// redundant.
  void addConstraint(const LinearExpr &L, Interval Bounds);

  /// Returns true if the constraints are proved to be unsatisfiable.
  bool isEmpty() const;
  /// Evaluates L by interval arithmetic, ignoring the relational constraints.
  Interval evalInterval(const LinearExpr &L) const;
  /// Returns an upper bound of \p L. The search for the least upper bound stops
  /// early, with a coarser result, once the least upper bound is known to
  /// exceed \p Cutoff.
  Int upperBound(const LinearExpr &L, Int Cutoff = Infinite) const;
  Int lowerBound(const LinearExpr &L) const { return -upperBound(-L); }
  Interval bounds(const LinearExpr &L) const {
    return {lowerBound(L), upperBound(L)};
  }
  /// Returns true if A <= B is proved for every point of the polyhedron.
  bool isAtMost(const LinearExpr &A, const LinearExpr &B) const;
  bool isLess(const LinearExpr &A, const LinearExpr &B) const {
    return isAtMost(A + 1, B);
  }
  bool isEqual(const LinearExpr &A, const LinearExpr &B) const {
    return isAtMost(A, B) && isAtMost(B, A);
  }
  bool isWithin(const LinearExpr &L, Interval Bounds) const {
    return (Bounds.Lo <= -Infinite || isAtMost(Bounds.Lo, L)) &&
           (Bounds.Hi >= Infinite || isAtMost(L, Bounds.Hi));
  }
  bool isNotZero(const LinearExpr &L) const;

  /// Eliminates a symbol that is determined by an equality, and returns the
  /// symbol with its value in terms of the remaining symbols. Requires that
  /// findEquality() finds such a symbol.
  std::pair<Symbol, LinearExpr> eliminateEquality();
  /// Projects onto the symbols that satisfy IsNeeded, by Fourier-Motzkin
  /// elimination. Derived constraints with many terms or large coefficients are
  /// dropped.
  void project(llvm::function_ref<bool(Symbol)> IsNeeded);
  /// Drops constraints implied by the symbols' intervals, and difference
  /// constraints implied by two others.
  void dropImplied();
  /// Returns a copy with renamed symbols. NewName must preserve their order.
  Polyhedron renamed(llvm::function_ref<Symbol(Symbol)> NewName) const;

  llvm::ArrayRef<BoundedSymbol> symbols() const { return Symbols; }
  llvm::ArrayRef<Constraint> constraints() const { return Constraints; }

private:
  Simplex &tableau() const;
  void roundBounds();
  void eliminate(Symbol S);

  llvm::SmallVector<BoundedSymbol, 0> Symbols; ///< Sorted by symbol.
  /// The relational constraints. Each mentions at least two symbols.
  std::vector<Constraint> Constraints;
  bool IsEmpty = false;
  /// The simplex tableau for the symbols that occur in Constraints, built on
  /// demand. Copies of the polyhedron share the tableau until their constraints
  /// change.
  mutable std::shared_ptr<Simplex> Tableau;
};

/// Returns a symbol that an equality of P determines, and its value in terms of
/// the other symbols.
std::optional<std::pair<Symbol, LinearExpr>> findEquality(const Polyhedron &P);

} // namespace transver::linear

#endif
