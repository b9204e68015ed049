//===- Linear.h - Linear expressions and intervals --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A symbol is an integer variable of the numeric domain. A linear expression is
// a sum of symbols with constant coefficients, plus a constant: `4*n + 1`.
// Arithmetic is over the mathematical integers; modeling the wraparound of
// machine integers is up to the client.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_SHAPES_NUMERIC_LINEAR_H
#define TRANSVER_ENGINES_SHAPES_NUMERIC_LINEAR_H

#include "llvm/ADT/SmallVector.h"
#include <algorithm>
#include <cassert>
#include <cstdint>

namespace transver::linear {

/// The integer type of the numeric domain. It is wide enough for every 64-bit
/// integer and for sums of small multiples of such integers.
__extension__ using Int = __int128;
/// Stands for infinity in the bounds of an interval.
constexpr Int Infinite = Int(1) << 100;
/// The largest coefficient allowed in a constraint. Constraints with larger
/// coefficients are dropped, because they are expensive and rarely useful.
constexpr int64_t MaxCoefficient = 1 << 20;

inline Int magnitude(Int A) { return A < 0 ? -A : A; }
/// Returns A / B, rounded toward negative infinity. B must be positive.
inline Int floorDiv(Int A, Int B) {
  assert(B > 0 && "divisor must be positive");
  return A / B - (A % B < 0);
}

/// The integers from Lo to Hi, inclusive; empty if Lo > Hi. A
/// default-constructed interval is unbounded.
struct Interval {
  Int Lo = -Infinite, Hi = Infinite;

  static Interval empty() { return {Infinite, -Infinite}; }
  bool isEmpty() const { return Lo > Hi; }
  bool contains(Int N) const { return Lo <= N && N <= Hi; }
  bool contains(Interval R) const {
    return R.isEmpty() || (Lo <= R.Lo && R.Hi <= Hi);
  }
  Interval join(Interval R) const {
    return R.isEmpty() ? *this
           : isEmpty() ? R
                       : Interval{std::min(Lo, R.Lo), std::max(Hi, R.Hi)};
  }
  Interval meet(Interval R) const {
    return {std::max(Lo, R.Lo), std::min(Hi, R.Hi)};
  }
  bool operator==(Interval R) const { return Lo == R.Lo && Hi == R.Hi; }
};

using Symbol = unsigned;

/// The product Coeff * S.
struct Term {
  Symbol S;
  int64_t Coeff;
  bool operator==(const Term &T) const { return S == T.S && Coeff == T.Coeff; }
};

/// The terms of a linear expression. They are sorted by symbol, no symbol
/// occurs twice, and no coefficient is zero.
using TermList = llvm::SmallVector<Term, 2>;

/// Returns true if \p Terms is sorted by symbol and has no repeated symbol and
/// no zero coefficient.
bool isCanonical(const TermList &Terms);

/// The sum of Terms and Constant.
struct LinearExpr {
  TermList Terms;
  Int Constant = 0;

  LinearExpr(Int Constant = 0) : Constant(Constant) {}
  LinearExpr(TermList Terms, Int Constant)
      : Terms(std::move(Terms)), Constant(Constant) {
    assert(isCanonical(this->Terms) && "unsorted or zero terms");
  }
  static LinearExpr symbol(Symbol S) { return {{{S, 1}}, 0}; }

  bool isConstant() const { return Terms.empty(); }
  bool isSymbol() const {
    return Terms.size() == 1 && Terms[0].Coeff == 1 && !Constant;
  }
  int64_t coefficientOf(Symbol S) const;
  /// Returns the greatest common divisor of the coefficients, or 0 for a
  /// constant.
  int64_t coefficientGCD() const;
  /// Returns the largest absolute value of a coefficient.
  int64_t maxCoefficient() const;
  bool isMultipleOf(int64_t N) const {
    return coefficientGCD() % N == 0 && Constant % N == 0;
  }
  /// Returns this expression divided by \p N. All coefficients and the constant
  /// must be multiples of \p N.
  LinearExpr dividedBy(int64_t N) const;

  /// Adds L * Factor to this expression.
  LinearExpr &add(const LinearExpr &L, int64_t Factor = 1);
  /// Replaces the symbol S with the expression By.
  void substitute(Symbol S, const LinearExpr &By);

  bool operator==(const LinearExpr &L) const {
    return Constant == L.Constant && Terms == L.Terms;
  }
  bool operator!=(const LinearExpr &L) const { return !(*this == L); }
};

inline LinearExpr operator+(LinearExpr A, const LinearExpr &B) {
  return A.add(B);
}
inline LinearExpr operator-(LinearExpr A, const LinearExpr &B) {
  return A.add(B, -1);
}
inline LinearExpr operator*(const LinearExpr &A, int64_t N) {
  return LinearExpr().add(A, N);
}
inline LinearExpr operator-(const LinearExpr &A) { return A * -1; }

/// Returns true if a coefficient or constant has ever overflowed in this
/// thread. Every result computed since then must be discarded.
bool hasOverflowed();

} // namespace transver::linear

#endif
