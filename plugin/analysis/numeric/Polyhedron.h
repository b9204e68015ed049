//===- Polyhedron.h - What is known of symbols ------------------*- C++ -*-===//
//
// Bounds of symbols, and linear inequalities between them (Cousot and Halbwachs,
// 1978): from `i < n` and `n <= room` follows `i < room`. A question is answered by
// the bounds if they suffice, and by linear programming if not.
//
// Each answer errs to one side only: what is said to hold, holds.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_POLYHEDRON_H
#define TRANSVER_ANALYSIS_NUMERIC_POLYHEDRON_H

#include "analysis/numeric/Simplex.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <memory>

namespace transver::linear {

/// A symbol that this thread has not had before.
Symbol newSymbol();

class Polyhedron {
public:
  /// Any number of Is, which is finite.
  Linear any(Range Is);
  /// S is new here, and lies in Is.
  void declare(Symbol S, Range Is);
  /// Null if S is not known here.
  const Bounded *find(Symbol S) const;

  /// Keeps to the numbers for which L lies in Is.
  void assume(const Linear &L, Range Is);
  /// Says something only at the border of L's range, and of a symbol itself.
  void assumeNotZero(const Linear &L);
  /// Adds all that Other knows.
  void meet(const Polyhedron &Other);
  /// As assume(), but kept as it is said, even if it follows from the rest.
  void note(const Linear &L, Range Is);

  bool isEmpty() const;
  /// What the bounds of its symbols alone allow for L.
  Range roughly(const Linear &L) const;
  /// A bound of L. One that is more than Enough need not be the best.
  Int most(const Linear &L, Int Enough = Infinite) const;
  Int least(const Linear &L) const { return -most(-L); }
  Range range(const Linear &L) const { return {least(L), most(L)}; }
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

  /// What solvedIn() has found; that symbol is gone here then.
  std::pair<Symbol, Linear> takeSolved();
  /// Forgets the other symbols, and keeps most of what follows by them (Fourier and
  /// Motzkin).
  void keepOnly(llvm::function_ref<bool(Symbol)> IsNeeded);
  /// Drops the relations that follow from bounds, and differences that follow from two
  /// others.
  void dropImplied();
  /// The same with other symbols; NewName keeps their order.
  Polyhedron renamed(llvm::function_ref<Symbol(Symbol)> NewName) const;

  llvm::ArrayRef<Bounded> symbols() const { return Symbols; }
  llvm::ArrayRef<Relation> relations() const { return Relations; }

private:
  Simplex &tableau() const;
  void roundBounds();
  void eliminate(Symbol S);

  llvm::SmallVector<Bounded, 0> Symbols; ///< in their order
  std::vector<Relation> Relations;       ///< of two symbols or more
  bool IsEmpty = false;
  /// Of the symbols that Relations have; copies share it until they change.
  mutable std::shared_ptr<Simplex> Tableau;
};

/// A symbol that an equation of P determines, and its value.
std::optional<std::pair<Symbol, Linear>> solvedIn(const Polyhedron &P);

} // namespace transver::linear

#endif
