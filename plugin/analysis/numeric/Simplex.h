//===- Simplex.h - How large a term can be ----------------------*- C++ -*-===//
//
// The simplex method (Dantzig) with Bland's rule, in whole numbers: each row has a
// denominator of its own, so nothing is rounded. It solves over fractions, which
// bounds what holds of integers. The tableau stays where the last question left it;
// the next one mostly needs a step or none.
//
// (LLVM's ConstraintSystem computes in 64 bits, which the bounds of `size_t` exceed.)
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_SIMPLEX_H
#define TRANSVER_ANALYSIS_NUMERIC_SIMPLEX_H

#include "analysis/numeric/Linear.h"
#include "llvm/ADT/ArrayRef.h"
#include <optional>
#include <vector>

namespace transver::linear {

/// The sum of Of lies within Is. The factors have no common divisor, and the first
/// one is positive.
struct Relation {
  Terms Of;
  Range Is;
};

/// A symbol, and the finite range that it lies in.
struct Bounded {
  Symbol S;
  Range Is;
  bool IsNotZero = false;
};

class Simplex {
public:
  /// Symbols are in their order, and have those of Relations.
  Simplex(std::vector<Bounded> Symbols, llvm::ArrayRef<Relation> Relations);

  bool has(Symbol S) const { return indexOf(S) != Symbols.size(); }
  /// No numbers fulfil the relations.
  bool isEmpty() const { return IsEmpty; }
  /// A bound of a sum of its symbols; nothing if that is more than Enough, or if
  /// numbers grew too large to tell.
  std::optional<Int> most(const Terms &Of, Int Enough);

private:
  /// Divisor * unknown = Constant + the sum of Times[c] * the unknown of column c. No
  /// unknown is negative; those of the columns are 0 at present.
  struct Row {
    Int Constant = 0;
    int64_t Divisor = 1;
    llvm::SmallVector<int64_t, 20> Times;
    unsigned Unknown = 0;
  };

  unsigned indexOf(Symbol S) const;
  void addRow(const Terms &Of, int64_t Sign, Int Constant);
  void addTo(Row &To, int64_t Times, const Row &Other);
  void pivot(unsigned R, unsigned C, Row *Goal);
  int firstRising(const Row &Of) const;
  void findCorner();

  std::vector<Bounded> Symbols; ///< unknown I is symbol I, less its lower bound
  std::vector<Row> Rows;
  llvm::SmallVector<unsigned, 20> Columns; ///< their unknowns
  bool IsEmpty = false, IsBroken = false;
};

} // namespace transver::linear

#endif
