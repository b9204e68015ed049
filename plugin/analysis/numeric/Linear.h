//===- Linear.h - Linear expressions and intervals --------------*- C++ -*-===//
//
// A symbol is an integer variable of the numeric domain. A linear expression is
// a sum of symbols with constant coefficients, plus a constant: `4*n + 1`.
// Arithmetic is over the mathematical integers; modeling the wraparound of
// machine integers is up to the client.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_NUMERIC_LINEAR_H
#define TRANSVER_ANALYSIS_NUMERIC_LINEAR_H

#include "llvm/ADT/SmallVector.h"
#include <algorithm>
#include <cstdint>

namespace transver::linear {

/// Wide enough for every 64-bit integer and for sums of small multiples of
/// them.
__extension__ using Int = __int128;
/// Stands for infinity in the bounds of an interval.
constexpr Int Infinite = Int(1) << 100;
/// Constraints with larger coefficients are dropped: they are expensive and
/// rarely useful.
constexpr int64_t MaxFactor = 1 << 20;

inline Int magnitude(Int A) { return A < 0 ? -A : A; }
/// Returns A / B, rounded toward negative infinity. B must be positive.
inline Int floorOf(Int A, Int B) { return A / B - (A % B < 0); }

/// The integers from Lo to Hi, inclusive; empty if Lo > Hi. A
/// default-constructed interval is unbounded.
struct Range {
  Int Lo = -Infinite, Hi = Infinite;

  static Range none() { return {Infinite, -Infinite}; }
  bool isEmpty() const { return Lo > Hi; }
  bool has(Int N) const { return Lo <= N && N <= Hi; }
  bool has(Range R) const { return R.isEmpty() || (Lo <= R.Lo && R.Hi <= Hi); }
  Range hull(Range R) const {
    return R.isEmpty() ? *this
           : isEmpty() ? R
                       : Range{std::min(Lo, R.Lo), std::max(Hi, R.Hi)};
  }
  Range meet(Range R) const { return {std::max(Lo, R.Lo), std::min(Hi, R.Hi)}; }
  bool operator==(Range R) const { return Lo == R.Lo && Hi == R.Hi; }
};

using Symbol = unsigned;

/// The product Coeff * S.
struct Term {
  Symbol S;
  int64_t Times;
  bool operator==(const Term &T) const { return S == T.S && Times == T.Times; }
};

/// Sorted by symbol, with distinct symbols and nonzero coefficients.
using Terms = llvm::SmallVector<Term, 2>;

/// The sum of Terms and Constant.
struct Linear {
  Terms Of;
  Int Constant = 0;

  Linear(Int Constant = 0) : Constant(Constant) {}
  Linear(Terms Of, Int Constant) : Of(std::move(Of)), Constant(Constant) {}
  static Linear symbol(Symbol S) { return {{{S, 1}}, 0}; }

  bool isConstant() const { return Of.empty(); }
  bool isSymbol() const {
    return Of.size() == 1 && Of[0].Times == 1 && !Constant;
  }
  int64_t factorOf(Symbol S) const;
  /// Returns the greatest common divisor of the coefficients, or 0 for a
  /// constant.
  int64_t divisor() const;
  /// Returns the largest absolute value of a coefficient.
  int64_t largestFactor() const;
  bool isMultipleOf(int64_t N) const {
    return divisor() % N == 0 && Constant % N == 0;
  }
  /// Divides exactly. Requires isMultipleOf(N).
  Linear dividedBy(int64_t N) const;

  /// Adds L * Factor to this expression.
  Linear &add(const Linear &L, int64_t Times = 1);
  /// Replaces the symbol S with the expression By.
  void replace(Symbol S, const Linear &By);

  bool operator==(const Linear &L) const {
    return Constant == L.Constant && Of == L.Of;
  }
  bool operator!=(const Linear &L) const { return !(*this == L); }
};

inline Linear operator+(Linear A, const Linear &B) { return A.add(B); }
inline Linear operator-(Linear A, const Linear &B) { return A.add(B, -1); }
inline Linear operator*(const Linear &A, int64_t N) {
  return Linear().add(A, N);
}
inline Linear operator-(const Linear &A) { return A * -1; }

/// Returns true if a coefficient or constant has ever overflowed in this
/// thread. Every result computed since then must be discarded.
bool hasOverflowed();

} // namespace transver::linear

#endif
