//===- Simplex.h - Exact linear programming ---------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The simplex method (Dantzig) with Bland's rule. Each row has integer entries
// and its own denominator, so no rounding occurs. Problems are solved over the
// rationals, which over-approximates the integer solutions. The tableau is kept
// between queries, so most queries need at most one pivot.
//
// LLVM's ConstraintSystem cannot be used instead: it has 64-bit coefficients,
// which the bounds of `size_t` exceed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_NUMERIC_SIMPLEX_H
#define TRANSVER_ENGINES_SHAPES_NUMERIC_SIMPLEX_H

#include "engines/shapes/numeric/Linear.h"
#include "llvm/ADT/ArrayRef.h"
#include <optional>
#include <vector>

namespace transver::linear {

/// Requires the sum of Terms to lie within Bounds. The coefficients are
/// coprime, and the first one is positive.
struct Constraint {
  TermList Terms;
  Interval Bounds;
};

/// A symbol and the finite interval that it ranges over.
struct BoundedSymbol {
  Symbol S;
  Interval Bounds;
  bool IsNotZero = false;
};

/// Returns true if the symbols are strictly increasing.
bool isSorted(llvm::ArrayRef<BoundedSymbol> Symbols);

/// Maximizes linear objectives over a fixed set of constraints.
class Simplex {
public:
  /// Builds the tableau for \p Constraints. \p Symbols must be sorted and
  /// include every symbol that occurs in \p Constraints.
  Simplex(std::vector<BoundedSymbol> Symbols,
          llvm::ArrayRef<Constraint> Constraints);

  bool has(Symbol S) const { return indexOf(S) != Symbols.size(); }
  /// Returns true if the constraints are proved to have no rational solution.
  bool isEmpty() const { return IsEmpty; }
  /// Returns the maximum of the sum of Terms, rounded down. Returns nothing if
  /// the constraints are infeasible or the tableau overflows, and may return
  /// nothing if the maximum exceeds Cutoff.
  std::optional<Int> maximize(const TermList &Terms, Int Cutoff);

private:
  /// The equation
  ///
  ///     Divisor * Basic = Constant + sum of Coeffs[C] * (variable of column C)
  ///
  /// All variables are nonnegative. Those of the columns are nonbasic: they are
  /// 0 at the current vertex.
  struct Row {
    Int Constant = 0;
    int64_t Divisor = 1;
    llvm::SmallVector<int64_t, 20> Coeffs;
    unsigned Basic = 0;
  };

  unsigned indexOf(Symbol S) const;
  void addRow(const TermList &Terms, int64_t Sign, Int Constant);
  void addTo(Row &To, int64_t Factor, const Row &Other);
  void pivot(unsigned R, unsigned C, Row *Objective);
  int findEnteringColumn(const Row &R) const;
  void findFeasibleVertex();

  /// The symbols of the problem. Tableau variable I stands for Symbols[I] minus
  /// the lower bound of that symbol.
  std::vector<BoundedSymbol> Symbols;
  std::vector<Row> Rows;
  llvm::SmallVector<unsigned, 20> Columns; ///< The nonbasic variables.
  bool IsEmpty = false, HasOverflowed = false;
};

} // namespace transver::linear

#endif
